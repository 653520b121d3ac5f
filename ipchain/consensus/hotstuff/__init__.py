"""Chained HotStuff (Yin, Malkhi, Reiter, Golan Gueta & Abraham, PODC 2019).

Read in this order: `messages`, `rules` with its variants `three_chain` and `two_chain`, `tree`, `chaining`, `voting`,
`pacemaker`, `catch_up`, `core`.
"""
