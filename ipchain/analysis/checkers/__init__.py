"""Checks invariants and expectations against the trace of a run, and gives each a verdict.

Checkers see only the trace, so they work alike for simulated and live runs. Read `judge` first, then `verdict`.
The subpackages group them by subject.
"""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
