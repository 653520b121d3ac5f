"""Byzantine offices: a wrapper changes the messages that an honest office sends and receives.

Read `byzantine_office` first.

| module | holds |
|---|---|
| byzantine_office | the wrapper |
| attack_context | what an attack knows, and the types of attack functions |
| catalogue | every behaviour, by its name in a scenario |
| equivocation, forgery, timing, variation | the attacks on built-in protocols |
| by_type, forger, message_parts, blank_signatures | the attacks on a user's protocol |
| plugin_liar | a user's liar |
| lies | what was changed, on request |

A Byzantine office signs with its own key only. A built-in protocol describes its messages in a table
(`ipchain.consensus.message_table`); of a user's protocol only the types are known.

Not here: when an office lies (`ipchain.scenario.driver.faults`), detection (`ipchain.office.equivocation_detector`).
"""
