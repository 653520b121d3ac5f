"""One office: consensus core, chain, registers and mempool, without clock, socket or disk."""
