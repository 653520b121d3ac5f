"""Plugins in a scenario: where they are named, whether they may run, and what they must look like."""
