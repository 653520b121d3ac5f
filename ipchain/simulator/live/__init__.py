"""Runs a scenario in real time, with its offices as nodes: all in one process, or in one process each.

Read `run` first, then `in_process` or `processes`.
"""
