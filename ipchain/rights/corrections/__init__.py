"""Rules for changing a holder's name, and for correcting the owner that an entry names."""
