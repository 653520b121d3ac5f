"""The output of runs and comparisons: pages, summaries, tables and terminal text."""
