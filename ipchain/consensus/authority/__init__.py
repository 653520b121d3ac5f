"""Authority rotation: the offices take turns to sign blocks, and a block is final when more than half have built on it.

The turns and their spacing are those of MultiChain (Greenspan, MultiChain Private Blockchain, white paper, 2015), the
limit on who may sign again also that of Clique (Szilagyi, EIP-225, 2017); finality is the rolling finality of Aura
(Parity Ethereum, `authority_round`). None of the three says what becomes of a final block after the network was cut in
two; here it stays final, because whoever gives up a lap of turns says first which blocks it holds.

Read in this order: `messages`, `rotation` (whose turn it is), `finality` (what is final, and why it stays so), `chain`,
`replica`, `signing`, `laps` (giving up), `deciding`, `catch_up`, and `core`, which ties them to the one interface.
"""
