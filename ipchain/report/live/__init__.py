"""Shows a live run while it goes on: a table in a terminal, plain lines in a pipe. Read `view` first."""
