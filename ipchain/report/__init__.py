"""The output of runs and comparisons: HTML pages, summaries, tables and terminal text.

Read `run_files` first: it writes the folder of a run, beginning with its `summary`.
`answers` answers the questions of a scenario, for all these outputs.
"""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
