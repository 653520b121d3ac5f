"""Derives the facts of a finished run from its trace, for all answers and reports to share.

Read `run_facts` first.
"""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
