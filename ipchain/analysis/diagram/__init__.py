"""Builds the message diagram of a violation: the messages that led to it, with their fields.

Read `recording` first: it records what offices send and receive. `selection` and `relevance` pick what the violation
depends on, `row_text` and `rows` write and lay out the rows, and `model` is the result. Nothing here knows a protocol:
messages are read by their declared fields.

Source of the form: Lamport 1978, "Time, Clocks, and the Ordering of Events in a Distributed System".
"""
