"""The timeline of a run: what the network did, one sentence per row, beside the state of each office.

Read `recorder` first: it turns trace events into rows, during a live run or after any run. `build` adds what only a
finished run knows, `condense` shortens a long timeline, and `layout` has what the terminal and Markdown share.
"""
