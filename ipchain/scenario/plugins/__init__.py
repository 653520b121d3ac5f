"""Plugins in a scenario: where they are named, whether they may run, and the interfaces they must have.

Read `naming` first.
"""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
