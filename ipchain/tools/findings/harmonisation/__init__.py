"""The harmonisation table: the smallest amendment of each office's law under which one shared entry is enough.

`scenarios` writes the runs, `search` computes the table from them, and `texts` puts it into words
(docs/evidence/findings.md).
"""
