"""Which features of a scenario and of `ipchain run` work in which mode.

`table` decides, and `uses` finds the features in a scenario. `live` applies the table to a live run; the loader and
the builder apply it for the other modes.
"""
