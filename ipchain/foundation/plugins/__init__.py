"""Represents and calls a user's own protocols, checks, metrics, governance rules, loads and delay models.

Read `plugin` first.
"""

Files = tuple[tuple[str, bytes], ...]
"""A Python file, then the user's files that it imports; each with its name in the scenario's folder."""
