"""Deterministic simulation of a scenario in virtual time."""
