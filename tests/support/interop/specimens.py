"""Sample records of an office, for round trips."""

from ipchain.interop.record import build_specimen


def build_specimens(sender):
    """Build one record of the office for each state of its life cycle."""
    return [build_specimen(sender.side.form, state) for state in sender.list_states()]
