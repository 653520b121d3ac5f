"""Mistakes in the validation of received frames."""

from ipchain.foundation.encoding import encode
from ipchain.identity import keys
from ipchain.node.wire import checks
from tests.support.mutants.mutant import Mutant, Plant, put

FRAMES = ("hostile-frames-are-refused",)


def _without(*left_out: checks.Check) -> Plant:
    return put(checks, "CHECKS", tuple(check for check in checks.CHECKS if check not in left_out))


def _seat_alone(standing, look):
    """The receiver of a frame is checked, but not its topic."""
    look.topic = look.sender
    return checks.topic_matches_sender(standing, look)


MUTANTS = (
    Mutant("m88", "other bytes of the same message count, too", "textbook", FRAMES, _without(checks.canonical)),
    Mutant("m89", "payloads are decoded before anybody has looked at their size", "textbook", FRAMES,
           _without(checks.scan)),
    Mutant("m90", "nobody compares the topic with the sender", "Rustchain 2257", FRAMES,
           put(checks, "CHECKS", tuple(_seat_alone if check is checks.topic_matches_sender else check
                                       for check in checks.CHECKS))),
    Mutant("m91", "a signature does not say for which network it was made", "textbook", FRAMES,
           put(keys, "build_signing_domain", lambda _network, purpose: encode(("ipchain", 1, purpose)))),
)  # fmt: skip
