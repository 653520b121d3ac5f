"""Runs several ledgers on one clock, with the relayers and steps that cross the links between them.

Read `world` first.
"""
