"""The legal effect of a recorded dealing under one office's law. Read `legal_effect`, then `recorded_dealings`.

`ranking` decides between rivals, and `chain_of_title` whether the grantor could dispose.
`scope` says where the simulated law ends. Outputs take a right's status from `standing`, and a doubt on its owners
from `doubtful_owners`.
"""
