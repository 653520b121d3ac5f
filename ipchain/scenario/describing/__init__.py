"""Writes a scenario, or the format itself, as text: explanations, the resolved file, schema and reference.

Read `writer` first.
"""
