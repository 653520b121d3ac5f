"""Fuzzing: each seed generates one scenario with random faults. Read `campaign` first, then `schedule`."""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
