"""Computes the metrics of a run from its trace, and the statistics that compare runs.

Read `metric` first, then `table`, which maps each metric to the module that computes it.
"""
