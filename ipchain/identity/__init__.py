"""Keys, signatures and the roster of offices."""
