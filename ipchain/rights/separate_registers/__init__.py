"""Offices that each keep their own title on one ledger. Read `own_register` first, then `own_reading`."""
