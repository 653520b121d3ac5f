"""The top-level keys of a scenario file."""

from typing import Final

from ipchain.scenario.binding import OFFICES, ByForm, Group, Items, Key, Keyed, OneOf, Scalar, Variants
from ipchain.scenario.consensus import CONSENSUS
from ipchain.scenario.consensus import MODEL_WORDS as CONSENSUS_MODELS
from ipchain.scenario.expectations import CHECK
from ipchain.scenario.faults import FAULT
from ipchain.scenario.governance import GOVERNANCE
from ipchain.scenario.governance import GOVERNANCE_WORDS as GOVERNANCE_MODELS
from ipchain.scenario.steps import KINDS, STEP

_DELAY: Final = Key("delay", Scalar("duration"), "how long a message takes, one way")
_JITTER: Final = Key("jitter", Scalar("spread"), "how much delays vary")
_LOSS: Final = Key("loss", Scalar("share"), "the share of messages that is lost")
_BANDWIDTH: Final = Key("bandwidth", Scalar("speed"), "how much a line carries", default="no limit")

NETWORK: Final = Group(
    "network",
    (
        Key(
            "profile",
            OneOf(
                "network profile",
                {
                    "geographic": "delays from the distances between the offices' cities",
                    "lan": "all offices in one building",
                    "ideal": "fixed short delays, no loss",
                    "measured": "delays from a table, see 'delays'",
                },
            ),
            "where delays come from",
            default="geographic",
        ),
        Key("delays", Scalar("path"), "for 'measured': a CSV file beside this one: from,to,one_way_ms"),
        _DELAY,
        _JITTER,
        Key(
            "shape",
            OneOf(
                "shape",
                {
                    "normal": "a bell curve",
                    "uniform": "all equally likely",
                    "exponential": "mostly short, sometimes long",
                },
            ),
            "how the variation is spread",
            default="the profile's",
        ),
        _LOSS,
        Key("duplicate", Scalar("share"), "the share of messages that arrives twice"),
        _BANDWIDTH,
        Key("disk", Scalar("duration"), "how long a record takes to become durable"),
        Key(
            "handling",
            Scalar("duration"),
            "what each message costs beside its way, see 'ipchain calibrate'",
            default="0 s",
        ),
        Key("uplink", Scalar("speed"), "how much an office can send over all its lines together", default="no limit"),
        Key(
            "processing",
            Scalar("duration"),
            "how long each message keeps the office that gets it from the next one",
            default="0 s",
        ),
        Key(
            "topology",
            OneOf("topology", {"mesh": "every pair has a line", "links": "only the pairs in 'links' have a line"}),
            "which lines exist",
            default="mesh",
        ),
        Key(
            "links",
            Items(
                Group(
                    "link",
                    (
                        Key("between", Items(Scalar("office"), least=2), "the two offices", required=True),
                        _DELAY,
                        _JITTER,
                        _LOSS,
                        _BANDWIDTH,
                        Key("one_way", Scalar("yes-no"), "only from the first to the second", default="no"),
                    ),
                )
            ),
            "pairs that differ from the profile",
            default="none",
        ),
    ),
)

OFFICE: Final = Group(
    "office",
    (
        Key("name", Scalar("text"), "the name of an invented office"),
        Key("near", Scalar("office"), "the real office it lies beside, for delays and law"),
        Key("weight", Scalar("whole"), "its weight", default="1"),
        Key("keys", OneOf("kind of keys", {"own": "it keeps its own key"}), "who keeps its key", later=True),
        Key("review", Scalar("duration"), "how long a clerk takes for each request", default="0 s"),
    ),
)

LOAD: Final = Group(
    "load",
    (
        Key("id", Scalar("name"), "its name", default="its number"),
        Key(
            "register",
            Group("register", (Key("kind", KINDS, "the kind of right", required=True),)),
            "filings arrive",
            required=True,
        ),
        Key("rate", Scalar("rate"), "how often: per office, or over all with 'share: equal'", required=True),
        Key("at_offices", OFFICES, "where", default="all"),
        Key("share", OneOf("way to share", {"equal": "the offices share the rate"}), "the rate is over all offices"),
        Key("from", Scalar("duration"), "when it begins", default="0 s"),
        Key("until", Scalar("duration"), "when it ends", default="the end"),
    ),
)

_CELLS: Final = Keyed(Scalar("name"), ByForm(single=Scalar("axis-cell"), items=Items(Scalar("axis-cell"))))

COMPARE: Final = Group(
    "compare",
    (
        Key(
            "axes",
            Keyed(Scalar("name"), Items(Scalar("axis-cell"))),
            "what varies: names of 'variants'",
            required=True,
        ),
        Key("include", Items(Keyed(Scalar("name"), Scalar("axis-cell"))), "further cells", default="none"),
        Key("exclude", Items(_CELLS), "cells left out", default="none"),
        Key(
            "seeds",
            ByForm(single=Scalar("seeds"), items=Items(Scalar("whole"))),
            "the seeds of every cell",
            default="1-30",
        ),
        Key(
            "baseline",
            Keyed(Scalar("name"), Scalar("axis-cell")),
            "the cell the others are compared with",
            default="the first cell",
        ),
        Key(
            "metrics",
            Items(Scalar("metric-name")),
            "the figures that are compared",
            default="time_to_final, throughput, availability, messages_per_final",
        ),
    ),
)

MEASURE: Final = Group(
    "measure",
    (
        Key(
            "warm_up",
            Scalar("duration"),
            "not counted in any figure",
            default="0 s; in a comparison found in each run",
        ),
        Key("confidence", Scalar("share"), "of the intervals of a comparison", default="95 %"),
        Key("bootstrap", Scalar("whole"), "draws for the intervals of a comparison", default="10000"),
        Key("windows", Scalar("duration"), "length of the windows of a time plot", later=True),
    ),
)

BUDGET: Final = Group(
    "budget",
    (
        Key(
            "wall_time",
            Scalar("duration"),
            "the longest a run, or a whole comparison, may take here",
            default="10 min for a run, no limit for a comparison",
        ),
        Key("events", Scalar("whole"), "the most events of a run", default="no limit"),
        Key(
            "on_exceeded",
            OneOf("answer", {"not-tested": "what is left over counts as not tested"}),
            "what happens when it is used up",
            default="not-tested",
        ),
    ),
)

TOP: Final = Group(
    "scenario",
    (
        Key("ipchain", Scalar("format-version"), "the version of this file format: 1", required=True),
        Key("title", Scalar("text"), "one line for humans", required=True),
        Key("description", Scalar("text"), "why this scenario exists", default="none"),
        Key(
            "authors",
            Items(
                ByForm(
                    single=Scalar("text"),
                    group=Group(
                        "author",
                        (
                            Key("name", Scalar("text"), "who wrote it", required=True),
                            Key("orcid", Scalar("text"), "a researcher's number"),
                            Key("affiliation", Scalar("text"), "where they work"),
                        ),
                    ),
                )
            ),
            "who wrote it",
            default="none",
        ),
        Key("tags", Items(Scalar("name")), "words to select it by", default="none"),
        Key(
            "language",
            OneOf(
                "language",
                {"en": "English", "zh": "Chinese", "fr": "French", "es": "Spanish", "ru": "Russian", "ar": "Arabic"},
                code="E207",
            ),
            "the language of the report",
            default="en",
        ),
        Key("calendar", Scalar("date"), "the legal date of the first second", default="2026-01-01"),
        Key("seed", Scalar("whole"), "the one source of chance", default="1"),
        Key("duration", Scalar("duration"), "simulated length of a run", default="the last thing that happens + 2 min"),
        Key("extends", Scalar("path"), "another scenario, in this folder or below, to build on"),
        Key(
            "offices",
            ByForm(items=Items(Scalar("office")), group=Keyed(Scalar("office"), OFFICE)),
            "who takes part: codes of WIPO ST.3, or codes with details",
            required=True,
        ),
        Key(
            "parties",
            Keyed(
                Scalar("name"),
                Group(
                    "party",
                    (
                        Key("name", Scalar("text"), "its name; parties are invented", required=True),
                        Key(
                            "home",
                            Scalar("home-office"),
                            "its office at home, whether it takes part or not",
                            required=True,
                        ),
                    ),
                ),
            ),
            "applicants, owners and licensees",
            default="none",
        ),
        Key(
            "consensus",
            ByForm(single=CONSENSUS_MODELS, group=CONSENSUS),
            "how the offices order the ledger",
            default="raft",
        ),
        Key(
            "governance",
            ByForm(single=GOVERNANCE_MODELS, group=GOVERNANCE),
            "how the offices decide about themselves",
            default="one-office-one-vote",
        ),
        Key("network", NETWORK, "how messages travel", default="geographic"),
        Key("steps", Items(STEP, least=0), "what happens, in order", default="none"),
        Key("load", Items(LOAD, least=0), "background traffic", default="none"),
        Key("faults", Items(FAULT, least=0), "what goes wrong", default="none"),
        Key("expect", Items(CHECK, least=0), "what must hold", default="nothing to judge"),
        Key(
            "built_in",
            OneOf("switch", {"on": "built-in guarantees are judged", "off": "only what is written is judged"}),
            "the guarantees that are checked without being asked",
            default="on",
        ),
        Key("variants", Variants(), "named replacements for other keys", default="none"),
        Key("compare", COMPARE, "a comparison of variants", default="none"),
        Key("measure", MEASURE, "how figures are taken"),
        Key("budget", BUDGET, "when to stop trying"),
    ),
)
"""Everything a scenario file can say."""
