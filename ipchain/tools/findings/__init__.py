"""The findings of the shipped scenarios: their file, its check by rerunning them, and the briefing.

Read `file` first.
"""
