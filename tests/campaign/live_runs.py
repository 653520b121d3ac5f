"""Every shipped scenario simulated and live: the same verdicts and the same transactions.

    python tests/campaign/live_runs.py
    python tests/campaign/live_runs.py cable-cut healthy --model pbft --speed 10
    python tests/campaign/live_runs.py --transport mqtt --speed 2
    python tests/campaign/live_runs.py three-ledgers --transport mqtt

Prints one line a scenario, and below it whatever differs. What a run leaves untested because this computer was too late
is no difference; it is said, and the exit code is then 3. `three-ledgers` and `stolen-keys` lie in tests/live.
Of a comparison with several ledgers every cell is played once.
"""

import argparse
import sys
import time
from fractions import Fraction
from pathlib import Path

from ipchain.errors import IpchainError
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load, load_all_cells
from ipchain.simulator.transports import PROCESS_TRANSPORTS, check_can_run_live

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "live"))

from conformance import STOLEN_KEYS, THREE_LEDGERS, both, committed, differences, facts_of_ledgers, messages

OF_THE_TESTS = {"three-ledgers": THREE_LEDGERS, "stolen-keys": STOLEN_KEYS}


def named(names, overrides):
    """Each scenario with the name of its line."""
    for name in names or [*(name for name, _ in list_shipped_scenarios()), *OF_THE_TESTS]:
        scenario = load(OF_THE_TESTS.get(name, name), overrides=overrides)
        for one in load_all_cells(scenario) if scenario.ledgers else (scenario,):
            yield " ".join((name, *(variant for _, variant in (one.cell if one.compare is None else ())))), one


def in_the_way(scenario, transport):
    """Why the scenario cannot run with these settings; empty if it can."""
    if scenario.compare is not None:
        return "is a comparison"
    try:
        check_can_run_live(scenario, has_bytes=transport in PROCESS_TRANSPORTS)
    except IpchainError:
        return "has a fault that is played in a simulation only"
    return ""


def compared(simulated, live):
    """How much was compared."""
    if live.parts:
        return f"{len(live.verdicts)} verdicts, {facts_of_ledgers(live).total()} facts of {len(live.parts)} ledgers"
    (said_there, reached_there), (said_here, reached_here) = messages(simulated), messages(live)
    return (
        f"{len(committed(live.trace)):>5} transactions; messages a block: {said_here:.2f} published (simulated "
        f"{said_there:.2f}), {reached_here:.2f} arrived ({reached_there:.2f})"
    )


def main() -> int:
    """Play them one after another, so that none makes another late; 0 when nothing differs."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("scenarios", nargs="*", help="names of shipped scenarios; all of them by default")
    parser.add_argument("--model", default="", help="another consensus model than the scenario's")
    parser.add_argument("--transport", choices=("memory", "mqtt", "mqtts"), default="memory")
    parser.add_argument("--speed", default="", help="a number, or max, which is usual in one process")
    chosen = parser.parse_args()
    wanted = chosen.speed or ("max" if chosen.transport == "memory" else "1")
    speed = wanted if wanted == "max" else Fraction(wanted)
    overrides = (f"consensus.model={chosen.model}",) if chosen.model else ()
    different = too_late = 0
    for name, scenario in named(chosen.scenarios, overrides):
        why_not = in_the_way(scenario, chosen.transport)
        if why_not:
            print(f"left out {name:<24} {why_not}", flush=True)
            continue
        begun = time.monotonic()
        simulated, live = both(scenario, speed, chosen.transport)
        told = differences(simulated, live)
        different += bool(told) and not live.live.lateness.exceeds_allowance
        late = live.live.lateness
        too_late += bool(told) and late.exceeds_allowance
        word = "same" if not told else "too late" if late.exceeds_allowance else "differs"
        print(
            f"{word:<8} {name:<24} {live.finding.value:<15} {compared(simulated, live)}; "
            f"{late.worst_us / 1000:.1f} ms late of {late.allowed_us / 1000:.0f} allowed, "
            f"{time.monotonic() - begun:.0f} s",
            flush=True,
        )
        for line in told:
            print(f"         {line}")
    return 1 if different else 3 if too_late else 0


if __name__ == "__main__":
    sys.exit(main())
