"""Dealings in a mark or a patent under the law of one real office."""

from tests.support.answers.rival_dealings import PARTIES
from tests.support.answers.step_runs import run_steps

ELSEWHERE = "CH"
MARK = {"kind": "trade-mark", "words": "NOVA", "nice_classes": [9, 25]}
PATENT = {"kind": "patent"}


def run_in(office, right, *steps, **settings):
    """File elsewhere and in this office, and take the steps from 2 January 2027 on."""
    filing = {"register": {"right": "nova", "at_office": ELSEWHERE, "owner": "ann"} | right}
    extension = {"extend": {"right": "nova", "at_office": ELSEWHERE, "to": [office], "route": "direct"}}
    start = (filing, extension, {"jump": "10 months"})
    return run_steps(*start, *steps, offices=[ELSEWHERE, office], parties=PARTIES, **settings)
