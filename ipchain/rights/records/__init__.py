"""What a register stores, and what a rule is given and returns. Read `right` first, then `parts` and `ruling`."""
