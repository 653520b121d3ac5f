"""Plugins: a user's own protocols, checks, metrics, governance rules, loads and delay models."""
