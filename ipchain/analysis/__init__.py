"""Verdicts, metrics and message diagrams from the trace of a run.

Read `checkers.judge` first, then `metrics.table`.
"""
