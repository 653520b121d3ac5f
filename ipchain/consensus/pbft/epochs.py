"""Epoch boundaries: when new members take over, and how their messages are told apart.

A replica votes on up to 2K sequences at once, so later blocks are in progress while a membership change is executed. A
replica that votes above that window has executed the change. An epoch therefore ends at a checkpoint between K and 2K
sequences after the change. The primary fills the remaining sequences with null requests.

Each sequence and each view belongs to one epoch; an epoch's first view is a multiple of `EPOCH_STRIDE`. Every signed
statement contains one of the two, so an expelled office's vote never counts, even after its readmission.

Source: our design; the paper has fixed members. `ipchain.office.epochs` has the ledger's side.

Not here: the switch between epochs (`core`).
"""

from typing import Final

from ipchain.consensus.pbft.message_sizes import largest_checkpoint_interval
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.foundation.names import Height

EPOCH_STRIDE: Final = 1_000_000_000
"""The distance between the first views of two epochs; no epoch has this many view changes."""


def next_epoch(settings: PbftSettings, height: Height) -> Height:
    """The first block decided by the new members after a change at `height`."""
    return settled_up_to(settings.checkpoint_interval, height - 1) + 1


def settled_up_to(interval: int, height: Height) -> Height:
    """Return the last height whose members are known to an office that has executed the blocks up to `height`.

    `interval` is the configured checkpoint interval. The result is a multiple of it, and at least as high as the window
    of an office with a stable checkpoint at `height` or below.
    """
    return ((height + 1) // interval + 2) * interval


def interval_for(settings: PbftSettings, offices: int) -> int:
    """K for this many offices: the largest divisor of the configured interval with which messages fit a frame.

    It must be a divisor so that epochs end at checkpoints. Membership changes do not alter it.
    """
    max_interval = largest_checkpoint_interval(offices)
    configured = settings.checkpoint_interval
    return next(divisor for divisor in range(min(configured, max_interval), 0, -1) if configured % divisor == 0)
