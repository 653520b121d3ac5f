"""The commands that set up and operate real offices. Read `node` first, then `consortium`."""
