"""The law of intellectual-property rights, as tables and pure functions.

Read `register` first, which executes the ledger's entries; then `actions` and `judge`, which finds the rule for each.
"""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
