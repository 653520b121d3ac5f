"""The command line. Read `app` first: it lists the commands and the module of each."""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
