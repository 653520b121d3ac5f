"""Matplotlib figures of runs and comparisons. Matplotlib is an extra, so only `plot` imports these modules."""
