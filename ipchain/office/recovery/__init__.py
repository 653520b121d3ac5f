"""Store verification and restart: the same rules for real and simulated disks.

Read `diagnosis` first.

Each record is hash-chained to the previous one, and a witness file counts the records that sent messages may depend on.
An office whose disk lost such a record never votes again under the same key.

| module | decides |
| record_kinds | which records are safety records |
| record_chain | how records are hashed, chained and verified |
| diagnosis | the state of a store, and the action for it |
| restart | what a starting office asks its peers, and when it may vote |
| new_store | entry numbers and catching up where the store lacks earlier work |
| replayed_events | events of blocks that were stored but not reported before a crash |

Not here: the layout on disk (`ipchain.node.storage`, `ipchain.simulator.virtual`).
"""
