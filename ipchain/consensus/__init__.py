"""The consensus protocols, each in a subpackage, and what they share. They order batches and know no law.

Read `core` first: it is the interface between a protocol and its host. `catalogue` lists the protocols.
`audit` checks each message of a run against the rules of its protocol.
"""
