"""Model checking: every order of events among a few offices, within a number of deviations from the default order."""
