"""The long checks of the built workbench. Each prints its figures, and fails on a miss.

python -m tests.campaigns.workbench tasks [FOLDER]    clicks and keys of each task; pictures go into the folder
python -m tests.campaigns.workbench firefox [FOLDER]  the same tasks in Firefox; needs selenium and geckodriver
python -m tests.campaigns.workbench hashes [EVERY]    each shipped scenario, or each EVERY-th, against a native run
python -m tests.campaigns.workbench switches [EVERY]  each switch of each shipped scenario, against its hint
python -m tests.campaigns.workbench menu [EVERY]      each act and fault, added from the menu
python -m tests.campaigns.workbench certificates      one of each consensus model, with its keys and with others
    python -m tests.campaigns.workbench times             waits and size; run it on an idle computer
"""

import subprocess
import sys
import time
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import ipchain
from ipchain.consensus.catalogue import MODELS
from ipchain.scenario.files import find_scenario
from tests.support.paths import ROOT
from tests.support.workbench.checks import (
    acts_and_faults,
    add_from_the_menu,
    differences_from_native,
    rewrite,
    single_scenarios,
    verdict_as_native,
    wrong_hints,
)
from tests.support.workbench.tasks import CABLE_CUT, TASKS
from tests.support.workbench.users import DESK, PHONE, SITE, Keyboard, Mouse, chromium, firefox, served


@contextmanager
def opened(kind=Mouse, screen=DESK):
    with served() as address, chromium() as browser:
        page = browser.new_page(viewport=screen)
        page.goto(address)
        yield kind(page)


def do_tasks(user, label, unit, pictures):
    for task in TASKS:
        user.start_again()
        with TemporaryDirectory() as folder:
            task(user, Path(folder))
        print(f"{label:9} {task.__name__:36} {user.cost:4} {unit}", flush=True)
        if pictures:
            time.sleep(1)  # for a frame to be drawn
            user.picture(Path(pictures, f"{label}-{task.__name__}.png"))


def tasks(pictures=""):
    """A drop-down counts two clicks, and typing into a field one."""
    for kind, screen, unit in ((Mouse, DESK, "clicks"), (Keyboard, PHONE, "keys")):
        with opened(kind, screen) as user:
            do_tasks(user, kind.__name__.lower(), unit, pictures)
    return True


def in_firefox(pictures=""):
    with served() as address, firefox(address) as user:
        do_tasks(user, "firefox", "clicks", pictures)
    return True


def hashes(every=1):
    names, differing = single_scenarios()[:: int(every)], 0
    with opened() as user:
        for name in names:
            differences = differences_from_native(user, name)
            differing += bool(differences)
            print(f"{name:32} {differences or 'equal'}", flush=True)
    print(f"{len(names) - differing} of {len(names)} scenarios have their native trace hash and answer")
    return not differing


def switches(every=1):
    names, wrong, count = single_scenarios()[:: int(every)], 0, 0
    with opened() as user:
        for name in names:
            tried, misses = wrong_hints(user, name)
            count, wrong = count + tried, wrong + len(misses)
            print(f"{name:32} {tried:3} {misses or 'as hinted'}", flush=True)
    print(f"{count - wrong} of {count} switches give the answer of their hint, or say why they cannot be run")
    return not wrong


def menu(every=1):
    words, lacking = acts_and_faults()[:: int(every)], 0
    with opened() as user:
        user.press(CABLE_CUT)
        rewrite(user, lambda text: text.replace("20 / min", "1 / min"))  # fewer filings, to be done sooner
        user.answer()
        for rows, word in words:
            lacks = add_from_the_menu(user, rows, word)
            lacking += bool(lacks)
            print(f"{word:14} {' '.join(lacks.split()) or 'runs'}", flush=True)
    print(f"of {len(words)} acts and faults, {len(words) - lacking} run and {lacking} say in their row what they lack")
    return True


def certificates():
    text = find_scenario("cable-cut").raw.decode().replace("[EM, RU", "[EM, RU, JP")
    with opened() as user, TemporaryDirectory() as folder:
        for model in MODELS:
            scenario = ipchain.load_text(text, model, overrides=[f"consensus.protocol={model}"])
            (written,) = ipchain.certify(scenario, out=folder)
            others = ROOT / "tests" / "interop" / "certificates" / "run.keys.json"
            verdicts = [verdict_as_native(user, written.path, keys) for keys in (written.keys_path, others)]
            print(f"{model:12} with its keys: {verdicts[0]}; with others: {verdicts[1]}", flush=True)
            assert verdicts[0] == "demonstration" != verdicts[1]
    return True


def seconds(work):
    began = time.perf_counter()
    work()
    return time.perf_counter() - began


def switch_without_python(browser, address):
    """From the click to the next frame, by the page's own clock."""
    with browser.new_context(viewport=DESK) as context:
        context.add_init_script("delete globalThis.WebAssembly")
        user = Mouse(page := context.new_page())
        page.goto(f"{address}#priority-race")
        user.see(".hint")
        took_ms = user.run("""async () => {
          const began = performance.now();
          document.querySelector("#faults-0 .switch").click();
          await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
          return performance.now() - began;
        }""")
        assert "15 January" in user.answer()
    return took_ms / 1000


def times():
    def change(buyer):
        user.choose("assignee", buyer, "#steps-2")
        assert f"{buyer} on the ledger" in user.answer()

    def lengthen(cut_s):
        """Each text is new, since the page keeps the answers of earlier ones."""
        user.type("for", f"{cut_s} s", "#faults-0")
        user.answer()

    with served() as address, chromium() as browser:
        user = Mouse(page := browser.new_page(viewport=DESK))
        front_s = seconds(lambda: (page.goto(address), user.see(".front li")))
        first_s = front_s + seconds(lambda: (user.press(CABLE_CUT), change("Carpathia Brands")))
        switch_s = switch_without_python(browser, address)
        later_s = median(seconds(partial(lengthen, cut_s)) for cut_s in range(121, 127))
        user.press("YAML")
        text = user.run("() => document.querySelector('textarea').value")
    with TemporaryDirectory() as folder:
        Path(folder, "changed.ipchain.yaml").write_text(text, encoding="utf-8")
        command = (sys.executable, "-m", "ipchain", "run", "changed.ipchain.yaml", "-q")
        command_s = median(
            seconds(lambda: subprocess.run(command, cwd=folder, capture_output=True, check=False)) for _ in range(3)
        )
    call_s = median(seconds(lambda: ipchain.run(ipchain.load_text(text)).answer) for _ in range(5))
    size_mb = SITE.with_suffix(".zip").stat().st_size / 1e6
    figures = (
        ("front page, s", front_s, 1),
        ("a switch before Python has loaded, s", switch_s, 0.2),
        ("first changed answer, s", first_s, 10),
        (f"later answers, s ('ipchain run' {command_s:.2f}, ipchain.run {call_s:.2f})", later_s, 2 * call_s),
        ("zip, MB", size_mb, 20),
    )
    for name, figure, most in figures:
        print(f"{name:60} {figure:6.2f}  at most {most:.2f}")
    return all(figure <= most for _, figure, most in figures)


if __name__ == "__main__":
    campaigns = {
        "tasks": tasks,
        "firefox": in_firefox,
        "hashes": hashes,
        "switches": switches,
        "menu": menu,
        "certificates": certificates,
        "times": times,
    }
    if len(sys.argv) < 2 or sys.argv[1] not in campaigns:
        sys.exit(__doc__)
    sys.exit(not campaigns[sys.argv[1]](*sys.argv[2:]))
