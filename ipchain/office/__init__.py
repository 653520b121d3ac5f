"""One office as a state machine: consensus core, chain, registers and mempool, without clock, socket or disk.

Simulated and real offices run this same code. Read `office` first.
"""

from ipchain.old_names import offer_old_modules

offer_old_modules(__name__)
