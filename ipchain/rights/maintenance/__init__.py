"""Rules for keeping a right: renewal, fees, surrender, lapse and restoration. Read `maintenance`, then `duties`."""
