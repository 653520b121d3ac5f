"""`ipchain schema`: the JSON Schema of a scenario, of summary.json (of a run or a comparison), or of a run's events."""

from functools import reduce
from operator import or_
from typing import Any, Final, Literal

import msgspec

from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.tool_inputs import ADVICE_FOLDERS, NEEDS_FILES

DIALECT: Final = "https://json-schema.org/draft/2020-12/schema"


def build_summary_schema() -> dict[str, Any]:
    """Build the schema of a run's summary.json from the types that write it."""
    from ipchain.report.summary import FORMAT, Summary  # noqa: PLC0415 - not for --help

    return {"$schema": DIALECT, "$id": FORMAT, "title": "What one run showed", **msgspec.json.schema(Summary)}


def build_comparison_schema() -> dict[str, Any]:
    """Build the schema of a comparison's summary.json from the types that write it."""
    from ipchain.report.comparison import summary as comparison_summary  # noqa: PLC0415 - not for --help
    from ipchain.report.comparison.summary import ComparisonSummary  # noqa: PLC0415

    generated = msgspec.json.schema(ComparisonSummary)
    return {"$schema": DIALECT, "$id": comparison_summary.FORMAT, "title": "What a comparison showed", **generated}


def build_event_schema() -> dict[str, Any]:
    """Build the schema of one line of data/events.jsonl: `at`, `event`, and the fields of that event."""
    from ipchain.foundation.trace.events import KINDS  # noqa: PLC0415 - not for --help

    generated = msgspec.json.schema(reduce(or_, KINDS))
    for kind in KINDS:
        definition = generated["$defs"][kind.__name__]
        time_property = {"type": "integer", "minimum": 0, "description": "microseconds since the start of the run"}
        definition["properties"] = {"at": time_property, **definition["properties"]}
        definition["required"] = ["at", *definition["required"]]
    return {"$schema": DIALECT, "$id": "ipchain.events/1", "title": "One event of a run", **generated}


def schema(what: Literal["scenario", "summary", "comparison", "events", "needs", "advice"] = "scenario", /) -> Exit:
    """Print the JSON Schema of scenario files (for editors), of summary.json, or of one line of data/events.jsonl.

    `comparison` is the summary.json of a comparison, `needs` a needs file, and `advice` the answer to one.
    """
    from ipchain.scenario.describing.json_schema import build_scenario_schema  # noqa: PLC0415 - not for --help

    builders = {
        "scenario": build_scenario_schema,
        "summary": build_summary_schema,
        "comparison": build_comparison_schema,
        "events": build_event_schema,
    }
    if what == "needs":
        json_schema = NEEDS_FILES.load().build_schema()
    elif what == "advice":
        json_schema = ADVICE_FOLDERS.load().build_schema()
    else:
        json_schema = builders[what]()
    print_json(msgspec.json.format(msgspec.json.encode(json_schema), indent=2))
    return Exit.SUCCESS
