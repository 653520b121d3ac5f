"""Checks what happens between several ledgers: links, titles, identities and shared records.

Read `several_ledgers` first.
"""
