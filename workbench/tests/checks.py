"""Checks of the page that the tests make on a sample, and `campaign.py` on everything."""

import re
from functools import cache

from users import IS_SETTLED

import ipchain
from ipchain.scenario.files import shipped_scenarios
from ipchain.scenario.sections.top_level import TOP

TALK_OF_YAML = re.compile(r"YAML|[{}\[\]]|'\w+: |\bkeys? '|\bline \d|\b[a-z]+_[a-z]+\b")


def single_scenarios():
    return [name.rpartition("/")[2] for name, _ in shipped_scenarios() if not ipchain.load(name).compares]


def acts_and_faults():
    words = ((rows, word) for rows in ("steps", "faults") for word in TOP.field(rows).shape.of.words)
    return [(rows, word.key) for rows, word in words if not word.unavailable]


def rewrite(user, change):
    """Change the text in the YAML tab, and come back."""
    user.press("YAML")
    user.type("YAML", change(user.run("() => document.querySelector('textarea').value")), ".work")
    user.press("Story")


def differences_from_native(user, name):
    """Play a shipped scenario in the browser: a comment changes the text, and nothing else."""
    user.start_again()
    user.go(name)
    user.see(".question")
    rewrite(user, lambda text: f"{text}# played again\n")
    shown = " ".join(user.answer().split())
    assert user.read(".now h2") == "Answer now"
    native = ipchain.run(name)
    answer = native.answer
    grounds = (ground for one in answer.questions for ground in one.because[:2])
    missing = [one.en for one in (*answer.sentences, *grounds) if " ".join(one.en.split()) not in shown]
    played = user.run("() => document.querySelector('.now code').textContent")
    return missing + ([] if played == native.trace_hash else [f"{played} is not {native.trace_hash}"])


def add_from_the_menu(user, rows, word):
    """Add an act or a fault to the open story. Returns what its row says that it lacks; nothing if it ran."""
    user.press("+ Add a step" if rows == "steps" else "+ Add a fault")
    user.press(user.run("(word) => SITE.words.en.names[word] ?? word.replaceAll('-', ' ')", word))
    user.wait(IS_SETTLED)
    row = f".{rows} li:last-child"
    lacks = user.read(f"{row} .problem")
    assert lacks or not user.read(".status.wrong"), f"{word}: nothing in its row, but {user.read('aside')}"
    assert lacks or rows == "faults" or user.read(f"{row} .outcome"), f"{word} has no outcome"
    assert not TALK_OF_YAML.search(lacks), f"{word}: {lacks}"
    user.press("Undo")
    return lacks


def verdict_as_native(user, certificate, keys):
    """Drop both files. The page must say what `ipchain.verify` says; returns that verdict."""
    user.start_again()
    user.give("Open a file", keys, certificate)
    native = ipchain.verify(certificate, keys)
    user.wait("(names) => names.every((name) => document.body.innerText.includes(name))", [certificate.name, keys.name])
    shown = user.see("[data-verdict]")
    assert [line for line in native.text().splitlines() if line.removeprefix("- ") not in shown] == []
    return native.verdict


@cache
def _axe():
    from axe_playwright_python.sync_playwright import Axe

    return Axe()


def accessibility_findings(page):
    """What axe finds, of any weight. Reports have their own tests."""
    found = _axe().run(page, options={"iframes": False, "resultTypes": ["violations"]}).response["violations"]
    return [f"{one['id']} ({one['impact']}): {one['nodes'][0]['html'][:200]}" for one in found]


def is_wider_than_the_screen(user):
    return user.run("() => document.documentElement.scrollWidth > document.documentElement.clientWidth")
