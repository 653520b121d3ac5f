"""Formats a comparison for the terminal."""
