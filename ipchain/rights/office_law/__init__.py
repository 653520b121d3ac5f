"""The law as data: each office's facts, the ledger's own clauses, and legal dates. Read `legal_profile`, then `law`."""
