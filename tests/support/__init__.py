"""Harnesses, oracles and inputs that tests and scripts share, by subject."""
