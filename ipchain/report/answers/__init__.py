"""Answers the questions of a scenario from the facts of a finished run, as sentences with their grounds.

Read `compose` first. `replies` finds the answer to one question, and `causes` reruns the scenario with one change.
"""
