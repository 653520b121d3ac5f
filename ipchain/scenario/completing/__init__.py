"""Derives what a scenario file leaves implicit: guarantees, captions, replayed acts and existing rights.

The modules are independent; `guarantees` is a typical one to read first.
"""
