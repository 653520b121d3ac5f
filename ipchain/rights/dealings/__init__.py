"""Rules for recording an assignment, a licence or a pledge. Read `dealing` first, then `interests`.

`contracts` treats a contract that is recorded several times, and `divisions` a right that assignments have divided.
"""
