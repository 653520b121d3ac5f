"""The Python side of the workbench in the browser.

Read `calls` first.

`description` tells the page the format and its words when the folder is built, and `syntax` their spellings. `calls`
answers the page's requests in a web worker: `loading` reads an edited text, `answers` and `expectations` say what it
gave, and `hints` what each switch would change. `law` lists the legal facts that an answer used.
`slot_errors` words a problem for a reader who sees sentences and no file. `certificates` issues certificates as files.

Not here: the page itself, which is TypeScript in `workbench/`.
"""
