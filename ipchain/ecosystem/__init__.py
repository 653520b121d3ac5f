"""Several ledgers on one clock: a world for each, the steps that cross their links, and the relayers."""
