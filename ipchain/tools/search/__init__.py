"""Searches for bugs: by random fault schedules, by shrinking a failing one, and by model checking.

Read `fuzz.campaign` first.

`fuzz` is `ipchain fuzz`, `shrinking` is `ipchain shrink`, and `exploration` is `ipchain explore`.
`protocol_plugins` loads a user's protocol as the target of a search.
"""
