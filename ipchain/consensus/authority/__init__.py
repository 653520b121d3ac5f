"""Authority rotation: offices take turns to sign blocks, and a block is final once a majority has built on it.

Turns and spacing follow MultiChain (Greenspan, MultiChain Private Blockchain, white paper, 2015) and Clique (Szilagyi,
EIP-225, 2017). Finality is Aura's rolling finality (Parity Ethereum, `authority_round`). None of them protects a final
block during a partition. Here it stays final, because an office that abandons a lap of turns reports its chain.

The constants `TURN`, `RESEND`, `CATCH_UP` and `GO_ON` in `settings` are the names of timers, which `core` handles.

Read in this order: `messages`, `rotation`, `finality`, `fork_choice`, `replica`, `signing`, `lap_change`,
`readmission`, `deciding`, `catch_up`, `core`.
"""
