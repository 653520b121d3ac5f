"""Byzantine offices: a wrapper changes the messages that an honest office sends and receives.

| module | holds |
|---|---|
| byzantine_office | the wrapper |
| attack_context | what an attack knows, and the types of attack functions |
| catalogue | every behaviour, by its name in a scenario |
| equivocation, forgery, timing | the attacks |

A Byzantine office signs with its own key only. Attacks work under every protocol, because each protocol describes its
messages in a table (`ipchain.consensus.message_table`).

Not here: when an office lies (`ipchain.scenario_driver.faults`), detection (`ipchain.office.equivocation_detector`).
"""
