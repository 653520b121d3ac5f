"""Fuzzing: each seed generates one scenario with random faults."""
