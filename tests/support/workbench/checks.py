"""Checks of the page that the tests make on a sample, and `campaign.py` on everything."""

import re
from functools import cache

import ipchain
from ipchain.api.result import reading_of
from ipchain.report.answers.replies import reply_to
from ipchain.report.answers.short import shorten_answer
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from tests.support.workbench.users import IS_SETTLED

TALK_OF_YAML = re.compile(r"YAML|[{}\[\]]|'\w+: |\bkeys? '|\bline \d|\b[a-z]+_[a-z]+\b")

IS_AS_HINTED = r"""(id) => {
  const words = (text = "") => text.toLowerCase().match(/[\p{L}\p{N}]+/gu)?.join(" ") ?? "";
  const control = () => document.getElementById(id);
  const row = control().closest("li");
  if (control().ariaDisabled === "true") return Boolean(control().title);
  const hinted = words(row.querySelector(".hint b")?.innerText);
  const removesTheSubject = Boolean(control().title);
  control().click();
  const isAnswered = !document.querySelector(".stale");
  const answer = words([...document.querySelectorAll("#answer .headline")].at(-1).innerText);
  const isOther = Boolean(document.querySelector(".what-changed .before b"));
  control().click();
  return isAnswered && (hinted ? answer.startsWith(hinted) : isOther === removesTheSubject);
}"""


def single_scenarios():
    return [name.rpartition("/")[2] for name, _ in list_shipped_scenarios() if not ipchain.load(name).compares]


def acts_and_faults():
    words = (
        (rows, word) for rows in ("steps", "faults") for word in TOP_LEVEL_KEYS.find_key(rows).shape.item_shape.keywords
    )
    return [(rows, word.name) for rows, word in words]


def text_of(user):
    user.press("YAML")
    return user.run("() => document.querySelector('textarea').value")


def read_trace_hash(user):
    return user.run("() => document.querySelector('.because code').textContent")


def downloaded(user, button):
    with user.page.expect_download() as download:
        user.press(button)
    return download.value.suggested_filename, download.value.path().read_text(encoding="utf-8")


def rewrite(user, change):
    """Change the text as YAML, and come back."""
    user.type("YAML", change(text_of(user)), ".work")
    user.press("Scenario")


def differences_from_native(user, name):
    """Play a shipped scenario in the browser: a comment changes the text, and nothing else."""
    user.start_again()
    user.go(name)
    user.see(".question")
    rewrite(user, lambda text: f"{text}# played again\n")
    user.answer()
    user.press("More grounds and remarks")
    shown = " ".join(user.read("#answer").lower().split())
    assert user.read(".what-changed"), "the answer is not the shipped one"
    native = ipchain.run(name)
    answer = native.answer
    first, *others = answer.questions
    _, run = reading_of(native)
    headline = filter(None, shorten_answer(reply_to(run, list_questions(run.scenario)[0]).answer))
    failure = () if answer.register == "whole" else answer.sentences[:1]
    said = (*failure, *headline, *(one.answer for one in others), *first.because)
    # The page sets its own punctuation.
    words = re.findall(r"\w+", shown)
    missing = [one.en for one in said if " ".join(re.findall(r"\w+", one.en.lower())) not in " ".join(words)]
    played = user.read(".because code")
    return missing + ([] if played == native.trace_hash else [f"{played} is not {native.trace_hash}"])


def wrong_hints(user, name):
    """Throw each switch of a shipped story, and back. Returns their number, and those whose row told otherwise."""
    user.start_again()
    user.go(name)
    user.see(".question")
    user.hints()
    user.run("() => document.querySelector('.fold')?.click()")
    switches = user.run("() => [...document.querySelectorAll('.rows .switch')].map((one) => one.id)")
    return len(switches), [one for one in switches if not user.run(IS_AS_HINTED, one)]


def add_from_the_menu(user, rows, word):
    """Add an act or a fault to the open story. Returns what its row says that it lacks; nothing if it ran."""
    user.press("+ Step" if rows == "steps" else "+ Fault")
    user.press(user.run("(word) => SITE.words.en.names[word] ?? word.replaceAll('-', ' ')", word))
    row = "#" + user.run("() => document.activeElement.closest('.event').id")
    user.wait(IS_SETTLED)
    lacks = user.read(f"{row} .problem")
    assert lacks or not user.read(".status.wrong"), f"{word}: nothing in its row, but {user.read('#answer')}"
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
