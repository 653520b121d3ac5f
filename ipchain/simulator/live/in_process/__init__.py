"""A live run with all offices on one event loop and an emulated network between them.

Read `world` first.
"""
