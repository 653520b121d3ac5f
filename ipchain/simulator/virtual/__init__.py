"""Simulates a scenario deterministically, in virtual time. Read `world` first, then `office_host`."""
