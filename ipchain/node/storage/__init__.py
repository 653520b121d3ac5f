"""A node's durable store: SQLite with a hash chain, and a witness file.

With `synchronous=FULL` SQLite loses nothing in a power cut. But a flipped bit in the write-ahead log silently drops
acknowledged commits, and a flipped bit in a row is served as data (docs/project/decisions.md, 19). So every record
is chained to its predecessor, and the witness file counts the records that sent messages may depend on. A node that
finds fewer follows the others, but never votes again under its old key.

Start with `opening`, then `store`.

Not here: the chain and the recovery rules (`ipchain.office.recovery`), the store's thread (`node.record_writer`).
"""
