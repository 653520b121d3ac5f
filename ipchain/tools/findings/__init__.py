"""The findings of the shipped scenarios: their file, its check by rerunning them, and the briefing.

Read `file` first: it defines the format.

`check` compares the stated values with the `readings` of the `runs` behind them.
`shown` prepares the findings for display, with the charts of `figures`; `terminal` and `briefing` render them.
`harmonisation` computes the harmonisation table. `arguments` and `command` are `ipchain findings`.
"""
