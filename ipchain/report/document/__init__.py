"""Represents a report as a sequence of blocks, and renders them as HTML, Markdown or terminal text.

Read `blocks` first.
"""
