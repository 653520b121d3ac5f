"""Checks governance: the count of ballots, the effects of decisions, adopted settings, and refoundings.

Read `ballot_recount` first.
"""
