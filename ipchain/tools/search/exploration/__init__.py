"""Model checking: tries every order of events among a few offices, within some deviations from the default order.

Read `explore` first.
"""
