"""Consensus protocols behind one interface (`core`)."""
