"""What every part uses: names, encoding, random streams, the trace and plugins.

Read `names` first, then `trace.events`.
"""
