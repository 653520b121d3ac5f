"""From a scenario that breaks a check to the smallest one that still does."""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
