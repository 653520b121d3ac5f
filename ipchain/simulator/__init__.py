"""Runs scenarios, from a loaded scenario to its verdict, and builds studies from many runs.

Read `runner` first. `facts` derives what happened in a run, and `comparisons` runs and evaluates many.
"""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
