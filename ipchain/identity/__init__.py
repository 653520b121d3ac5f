"""Keys, signatures, key history and the roster of offices.

Read `keys` first.
"""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
