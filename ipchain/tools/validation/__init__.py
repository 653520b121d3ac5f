"""Repeats published measurements of consensus protocols with our implementations.

Read `catalogue` first: it lists them.
"""
