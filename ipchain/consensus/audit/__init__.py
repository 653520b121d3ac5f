"""Compares each input of an honest core, and its effects, with the rules of the protocol.

Read `audited_core` first.

A trace shows votes and decisions. Most mistakes change a message or a record long before they change those, and the
other offices often hide them. An auditor sees what its core sees, rebuilds the core's state from messages and durable
records alone, and reports the first rule that is broken. Runs are audited only if they ask for `messages-keep-rules`.

| module | job |
| `audited_core` | passes inputs and effects to the auditor |
| `auditor` | what all protocols share |
| `raft`, `pbft`, `hotstuff`, `tendermint`, `authority` | the rules of one protocol |
| `plugin` | the rules for what a user's protocol declares |
"""
