"""Checks the consensus protocols: their safety, their own rules, and who may vote.

Read `safety` first.
"""
