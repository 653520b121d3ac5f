"""Checks one ledger under any protocol: equal copies, liveness, linearizability, signatures and dates.

Read `ledgers` first.
"""
