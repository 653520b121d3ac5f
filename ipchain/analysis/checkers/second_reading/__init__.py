"""An independent implementation of the law, which checks the registers from the trace and the legal profiles.

Read `tracker` first.

It calls no rule and computes no period with `ipchain.rights`; only `lifecycle` reads the tables of states there.

- `tracker` decodes each entry once, and keeps one `record` of each right.
- `designations`, `proceedings`, `periods`, `effects` and `arrivals` say what an entry changes in it.
- `european_patent` follows a granted European patent into its states.
- `contracts` tells a contract from its further recordals, which `contract_history` keeps.
- If each register has its own title, `own_titles` keeps these, `owner_changes` follows each sale through them,
  `own_transfers` applies it to one, and `own_legal_owners` finds the owners in law.
- `title`, `lifecycle`, `due_dates`, `contract_once` and `register_rules` are the guarantees, which judge from it.

A right that it cannot follow makes a guarantee not tested. `legal_effects` only bounds the effect of a dealing.
"""
