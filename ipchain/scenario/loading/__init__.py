"""The steps of `scenario.loader`, and the ways to load a scenario again. Read `source` first, then `trees`."""
