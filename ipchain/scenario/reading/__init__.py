"""Turns a YAML tree into typed values with their positions, by the tables of `sections`.

Read `binding` first, then `reader`.
"""
