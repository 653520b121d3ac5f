"""The central hub: one office orders all entries, and the others copy its ledger.

This is the baseline for every distributed ledger: a trusted time-stamping authority as in RFC 3161 (Adams, Cain, Pinkas
and Zuccherato, 2001). It is the fastest and simplest model, but it stops while the hub is down and has no defence
against a dishonest hub.

Read in this order: `messages`, `seals`, `orderer` (the hub), `follower` (all others), `core`.
"""
