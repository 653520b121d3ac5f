"""Searches for bugs: by random fault schedules, by shrinking a failing one, and by model checking.

Read `fuzz.campaign` first.
"""
