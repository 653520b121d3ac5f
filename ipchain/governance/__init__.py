"""The consortium's decisions about itself: constitutions, motions, vote counting and voting power.

Everything here is a value or a pure function; nothing knows of blocks or of scenario files.
Read `constitution` first, then `council`.
"""
