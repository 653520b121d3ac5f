"""Runs a scenario through the command line in this process, and reads what it printed and stored.

It reads plain text and JSON, so that the rules share no derivation with the product.
"""

import html
import io
import json
import os
import re
from contextlib import redirect_stderr, redirect_stdout
from functools import cached_property
from typing import NamedTuple
from unittest import mock

import yaml

from ipchain.cli.app import main
from tests.support.combinations.combined_scenarios import REGISTER, REGISTER_FILE, build_scenario, list_run_options


class CommandResult(NamedTuple):
    exit_code: int
    text: str


class Ledger(NamedTuple):
    """One ledger of a single run. Its name is empty if it is the only one."""

    name: str
    summary: dict
    events: list[dict]

    def select_events(self, *kinds):
        return [event for event in self.events if event["event"] in kinds]

    def find_statistic(self, metric_name, statistic):
        """Return None if it was not measured."""
        metrics = (metric for metric in self.summary["metrics"] if metric["name"] == metric_name)
        return next((metric["stats"].get(statistic) for metric in metrics), None)


def run_command(*words):
    stream = io.TextIOWrapper(io.BytesIO(), encoding="utf-8", write_through=True)
    # Wrapping would interleave the cells of a table.
    with mock.patch.dict(os.environ, COLUMNS="9999"), redirect_stdout(stream), redirect_stderr(stream):
        exit_code = int(main([str(word) for word in words]))
    return CommandResult(exit_code, stream.buffer.getvalue().decode())


def read_events(run_folder):
    """Read the trace without its messages."""
    lines = (run_folder / "data" / "events.jsonl").read_text("utf-8").splitlines()
    return [json.loads(line) for line in lines if '"event":"Sent"' not in line]


def read_summary(run_folder):
    return json.loads((run_folder / "summary.json").read_text("utf-8"))


def list_texts(value, language="en"):
    """List every localized text in a part of summary.json, except the scenario author's own."""
    if isinstance(value, list):
        return [text for element in value for text in list_texts(element, language)]
    if not isinstance(value, dict) or value.get("own"):
        return []
    if "en" in value:
        return [value[language]]
    return list_texts(list(value.values()), language)


class RunOutputs:
    """The outputs of `ipchain check` and `ipchain run`. `folder` gets the scenario, `terminal.txt` and `runs/`."""

    def __init__(self, combination, folder, scenario=None):
        self.combination = combination
        self.folder = folder
        self.scenario = scenario or build_scenario(combination)
        self.scenario_file = self._write_scenario()

        self.check = run_command("check", self.scenario_file)
        # In CI, a run that holds would keep no trace.
        trace_options = () if combination["compare"] else ("--trace", "all")
        self.run = self.run_scenario("runs", *trace_options)
        self.terminal = f"{self.check.text}\n{self.run.text}"
        (folder / "terminal.txt").write_text(self.terminal, "utf-8")

    def _write_scenario(self):
        self.folder.mkdir(parents=True)
        if "holdings" in self.scenario:
            (self.folder / REGISTER_FILE).write_text(REGISTER, "utf-8")
        without_aliases = json.loads(json.dumps(self.scenario))
        file = self.folder / "combination.ipchain.yaml"
        file.write_text(yaml.safe_dump(without_aliases, sort_keys=False, default_flow_style=None, width=160), "utf-8")
        return file

    def run_scenario(self, subfolder, *options):
        options = (*list_run_options(self.combination), *options)
        return run_command("run", self.scenario_file, "--jobs", 1, "--runs", self.folder / subfolder, *options)

    def run_variant(self, subfolder, **keys):
        """Run the scenario with these top-level keys replaced. An empty list removes its key."""
        scenario = {key: value for key, value in (self.scenario | keys).items() if value != []}
        return RunOutputs(self.combination, self.folder / subfolder, scenario)

    @cached_property
    def run_folder(self):
        """None if nothing was stored."""
        return next((file.parent for file in self.folder.glob("runs/combination*/summary.json")), None)

    @cached_property
    def summary(self):
        return read_summary(self.run_folder)

    @cached_property
    def page(self):
        """The visible text of the HTML report."""
        markup = (self.run_folder / "report.html").read_text("utf-8")
        markup = re.sub(r"(?s)<(script|style|pre|code)\b.*?</\1>", " ", markup)
        return html.unescape(re.sub(r"<[^>]+>", " ", markup))

    @cached_property
    def texts_by_output(self):
        return {
            "the terminal": self.terminal,
            "report.html": self.page,
            "summary.md": (self.run_folder / "summary.md").read_text("utf-8"),
            "summary.json": "\n".join(list_texts(self.summary) + list_texts(self.summary, "zh")),
        }

    @cached_property
    def ledgers(self):
        """The ledgers of a single run, the home ledger first."""
        names = [ledger["name"] for ledger in self.summary["ledgers"]]
        folders = {name: self.run_folder / "ledgers" / name for name in names} or {"": self.run_folder}
        return [Ledger(name, read_summary(folder), read_events(folder)) for name, folder in folders.items()]

    @property
    def rows(self):
        return self.summary["timeline"]["rows"]

    def find_step_row(self, step_id):
        """Return None for a step that was never submitted."""
        return next((row for row in self.rows if row["kind"] == "step" and row["subject"] == step_id), None)
