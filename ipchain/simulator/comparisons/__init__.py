"""Runs the cells of a comparison over many seeds, and estimates their differences.

Read `comparison` first.
"""
