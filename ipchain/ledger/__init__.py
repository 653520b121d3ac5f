"""A generic ledger: signed transactions, blocks, Merkle proofs and the chain. It does not interpret entries.

Read `transaction` first, then `block` and `chain`.
"""
