"""Repeats published measurements of consensus protocols with our implementations.

Read `catalogue` first: it lists them, and each has its own module.

They share `core_simulation`, `seats` and `running`, which run protocol cores without offices, and `decisions`,
`elections` and `failing_leader`, which measure them.
`rows` compares a result with the published value, `report` formats it, and `command` is `ipchain validate`.
"""
