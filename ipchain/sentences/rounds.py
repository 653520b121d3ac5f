"""Formats the number of a view or turn where those of different epochs must be told apart."""

from ipchain.consensus.model import split_round
from ipchain.sentences.sentence import Section, Sentence


def format_round(number: int, epoch_stride: int) -> int | Sentence:
    """Format a round number of a trace or message: `9` in the first epoch, and then `9 (epoch 1)`."""
    epoch, round_number = split_round(number, epoch_stride)
    if not epoch:
        return round_number
    return Section("language")("round-in-epoch", round=round_number, epoch=epoch)
