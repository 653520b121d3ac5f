"""Checks what must hold between the values of a scenario, and warns of doubtful ones. Read `references` first."""
