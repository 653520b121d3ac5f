"""Reduces a scenario that fails a check to the smallest one that still does. Read `shrink` first."""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
