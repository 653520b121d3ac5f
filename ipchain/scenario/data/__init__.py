"""Loads the data that a scenario refers to: offices and their law, standards, distances and measured delays.

Read `offices` first.
"""
