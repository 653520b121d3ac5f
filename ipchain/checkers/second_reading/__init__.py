"""The second reading of the law: it knows the entries of the trace and the facts of the office files.

Read `tracker` first.

It calls no rule and computes no period with `ipchain.rights`; only `lifecycle` reads the tables of states there.

- `tracker` decodes each entry once, and keeps one `record` of each right.
- `designations`, `proceedings`, `periods`, `effects` and `arrivals` say what an entry changes in it.
- `title`, `lifecycle`, `due_dates` and `register_rules` are the guarantees, which judge from it.

A right that it cannot follow makes a guarantee not tested. Not here: the legal effect of a dealing.
"""
