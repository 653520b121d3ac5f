"""Checks governance: the count of ballots, adopted settings, and the refounding of a ledger.

Read `ballot_recount` first.
"""
