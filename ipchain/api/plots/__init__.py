"""Matplotlib figures of runs and comparisons. Read `figure` first.

Matplotlib is an optional dependency, so only the `plot` methods import these modules.
"""
