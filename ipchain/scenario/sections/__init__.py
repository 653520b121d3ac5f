"""Declares the scenario format: for each section of a file, its keys and the frozen values that they become.

Read `top_level` first.
"""
