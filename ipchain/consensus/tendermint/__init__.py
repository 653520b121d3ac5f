"""Tendermint (Buchman, Kwon & Milosevic, arXiv 1807.04938, 2018).

Read in this order: `messages`, `state`, `algorithm` beside the paper's Algorithm 1, `message_log`, `proposer_rotation`,
`catch_up` (which replaces the paper's gossip), `core`.
"""
