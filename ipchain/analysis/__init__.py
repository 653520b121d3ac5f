"""Verdicts, metrics and message diagrams from the trace of a run."""
