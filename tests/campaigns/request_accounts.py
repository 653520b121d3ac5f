"""On random runs, offered = committed + refused + lost + pending, and every output has the same counts.

    python -m tests.campaigns.request_accounts 0 500

The expected counts come from the trace's events, without the code of the metrics.
"""

import json
import random
import re
import sys
import tempfile
from collections import Counter
from contextlib import redirect_stdout
from io import StringIO
from pathlib import Path

from msgspec.structs import asdict

import ipchain
from ipchain.cli.app import main as run_command
from ipchain.foundation.trace import EntryExecuted, OfficeStarted, Requested

PROTOCOLS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
OFFICES = ["EM", "GB", "JP", "US"]
FATES = ("offered", "committed", "refused", "pending", "lost")
ACCOUNT = re.compile(
    r"(\d+) of (\d+)(?: requests?)? committed(?:, (\d+) refused)?(?:, (\d+) lost[a-z ]*)?(?:, (\d+) pending)?"
)
MEASURES_TABLE = re.compile(r"^  (COMMITTED.*)\n  (.*)", re.MULTILINE)


def draw_fault(rng):
    fault = rng.choice(
        (
            {"crash": rng.sample(OFFICES, rng.randint(1, 4))},
            {"pause": rng.choice(OFFICES)},
            {"partition": [OFFICES[:2], OFFICES[2:]]},
            {"partition": {"isolate": rng.choice(OFFICES)}},
            {"loss": {"probability": "30 %"}},
        )
    )
    length = {"for": f"{rng.randint(200, 3000)} ms"} if rng.random() < 0.6 else {}
    return {"at": f"{rng.randint(500, 5000)} ms", **length, **fault}


def draw_scenario(seed):
    """EUIPO registers no patents, so a load of them has refusals."""
    rng = random.Random(seed)
    load = {"register": {"kind": rng.choice(("trade-mark", "patent"))}, "rate": "1 / s", "model": "evenly-spaced"}
    scenario = {
        "ipchain": 1,
        "title": "Accounts",
        "offices": OFFICES,
        "seed": seed,
        "duration": "8 s",
        "consensus": {"model": PROTOCOLS[seed % len(PROTOCOLS)], "block_size": rng.choice((2, 500, 500))},
        "load": [{**load, "until": f"{rng.choice((4, 8))} s"}],
        "measure": {"warm_up": f"{rng.choice((0, 2))} s"},
    }
    if rng.random() < 0.8:
        scenario["faults"] = [draw_fault(rng)]
    if rng.random() < 0.3:
        scenario["parties"] = ["Ann"]
        filing = {"right": "nova", "kind": "trade-mark", "at_office": "JP", "owner": "Ann"}
        deposit = {"at_office": "JP", "by": "Ann", "to": ["JP", "GB"], "text": "A recipe"}
        scenario["steps"] = [
            {"at": "1 s", "register": filing},
            {"id": "recipe", "at": "1 s", "deposit": deposit},
            {"at": "4 s", "disclose": {"contents_of": "recipe", "at_office": "JP", "to": ["GB"]}},
            {"at": "4 s", "query": {"right": "nova", "at_office": "JP"}},
        ]
    return scenario


def count_from_trace(trace):
    """A request is decided once its own office has executed its block, or has started with that block on its disk."""
    requests = []
    entries = {}
    heights = Counter()
    for _, event in trace:
        if isinstance(event, Requested) and event.verb != "query":  # the only step here that makes no entry
            requests.append((event.office, event.request))
        elif isinstance(event, EntryExecuted | OfficeStarted):
            heights[event.office] = max(heights[event.office], event.height)
        if isinstance(event, EntryExecuted):
            entries.setdefault((event.signer, event.reference), event)

    counts = dict.fromkeys(FATES, 0)
    for office, reference in requests:
        entry = entries.get((office, reference))
        counts["offered"] += 1
        if entry is None or entry.height > heights[office]:
            counts["pending"] += 1
        else:
            counts["refused" if entry.outcome == "refused" else "committed"] += 1
    return counts


def parse_account(text):
    committed, offered, refused, lost, pending = (int(count or 0) for count in ACCOUNT.search(text).groups())
    return dict(zip(FATES, (offered, committed, refused, pending, lost), strict=True))


def parse_measures_table(terminal):
    """Read the account from the terminal's table, which has no column for a fate that no request met."""
    headings, values = (re.split(r" {2,}", line) for line in MEASURES_TABLE.search(terminal).groups())
    cells = dict(zip(headings, values, strict=True))

    committed, offered = map(int, cells["COMMITTED"].split(" of "))
    other_fates = {fate: int(cells.get(fate.upper(), 0)) for fate in ("refused", "pending", "lost")}
    return {"offered": offered, "committed": committed, **other_fates}


def read_row(row):
    return {fate: int(row[f"requests_{fate}"]) for fate in FATES}


def print_command(*words):
    with redirect_stdout(StringIO()) as output:
        run_command([str(word) for word in words])
    return output.getvalue()


def read_outputs(scenario, result, runs):
    """Map the name of each output to the counts that it gives."""
    file = runs / "accounts.ipchain.json"
    file.write_text(json.dumps(scenario), encoding="utf-8")
    terminal = print_command("run", file, "--runs", runs / "runs")
    folder = (runs / "runs" / "latest").resolve()
    swept = ipchain.load(scenario).sweep(
        {"consensus.protocol": [scenario["consensus"]["model"]]}, seeds=[scenario["seed"]]
    )
    comparison = ipchain.compare(swept, jobs=1)

    return {
        "terminal": parse_measures_table(terminal),
        "Markdown": parse_account((folder / "summary.md").read_text("utf-8").replace(" | ", " ")),
        "HTML": parse_account(result.report("en", reader="researcher").html),
        "JSON": json.loads((folder / "summary.json").read_text("utf-8"))["requests"],
        "Python": asdict(result.request_counts),
        "load_runs": read_row(ipchain.load_runs(folder)[0]),
        "comparison runs": read_row(comparison.runs[0]),
        "comparison summary": read_row(comparison.summary()[0]),
    }


def find_disagreements(seed):
    """Return the true counts, and the outputs that give others."""
    scenario = draw_scenario(seed)
    result = ipchain.run(ipchain.load(scenario))
    expected = count_from_trace(result.trace)
    with tempfile.TemporaryDirectory() as runs:
        outputs = read_outputs(scenario, result, Path(runs))
    return expected, {name: counts for name, counts in outputs.items() if counts != expected}


def main(first, last):
    totals = Counter()
    failed_count = 0
    for seed in range(first, last):
        expected, disagreements = find_disagreements(seed)
        totals.update(expected)
        if disagreements:
            failed_count += 1
            print(f"seed {seed}: the trace has {expected}, but {disagreements}", flush=True)
    print(f"{last - first} runs, {failed_count} with other counts in some output; requests: {dict(totals)}")
    return int(failed_count > 0)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
