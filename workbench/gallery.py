"""The shipped questions with their answers and pages, played when the workbench is built."""

import base64
from pathlib import Path
from typing import Any

import msgspec

from ipchain.scenario.files import find, indexed, is_needs, shipped_needs, shipped_scenarios
from ipchain.scenario.loader import load
from ipchain.sentences.catalogue import LANGUAGES
from ipchain.workbench.calls import Workbench


def questions() -> dict[str, str]:
    """Every shipped scenario and needs file as `group/name` with its topic, in the order of their index."""
    return indexed(name for name, _ in (*shipped_scenarios(), *shipped_needs()))


def is_slow(question: str) -> bool:
    """True for a comparison and for advice."""
    found = find(question)
    return is_needs(found) or b"\ncompare:" in found.raw


def answer(question: str, seeds: int, folder: Path) -> None:
    """Play one question, and write `question.json` and its page in every language into the folder."""
    found = find(question)
    files = {} if is_needs(found) else dict(load(question).beside)
    workbench, text = Workbench(with_causes=True), found.raw.decode()
    reply = workbench.play(found.name, text, files, seeds)
    if reply.answer is None:
        raise SystemExit(f"{question} has no answer: {reply.problems}")
    entry: dict[str, Any] = {
        "name": found.name,
        "topic": questions()[question],
        "text": text,
        "files": {name: base64.b64encode(content).decode() for name, content in files.items()},
        "answer": reply.answer,
    }
    (folder / "question.json").write_bytes(msgspec.json.encode(entry))
    for language in LANGUAGES:
        page = workbench.page(language, found.name, text, files)
        (folder / f"{found.name}.{language}.html").write_text(page, encoding="utf-8")
