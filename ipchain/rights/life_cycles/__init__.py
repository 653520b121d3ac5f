"""The states of a right in one register, as a transition table for each kind. Read `lifecycle` first."""
