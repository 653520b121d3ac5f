"""The terminal output of runs. The functions return blocks and print nothing."""
