"""Practical Byzantine fault tolerance (Castro & Liskov, OSDI 1999).

Read `member` first: it lists the parts.
"""
