"""Checkers judge a run from its trace alone."""
