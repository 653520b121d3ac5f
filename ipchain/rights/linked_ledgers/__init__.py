"""Rights that exist on several ledgers. Read `shared_record` first, then `requests`."""
