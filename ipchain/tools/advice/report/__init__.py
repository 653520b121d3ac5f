"""The output of `ipchain advise`: its page and its lines on the terminal. Read `sheet` first."""
