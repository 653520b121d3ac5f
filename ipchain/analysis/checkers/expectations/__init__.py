"""Checks the expectations that a scenario states, with one module for each kind.

Read `outcome` first.
"""
