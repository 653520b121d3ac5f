"""Formats the first lines of a single run for the terminal: the title, and the settings.

A trade mark is assigned during a leader crash
4 simulated nodes · PBFT consensus, quorum 3 of 4 · seed 1 · -v for more
"""

from collections.abc import Iterator
from typing import Final

from ipchain.report.document.blocks import Block, HangingLine, StyledText
from ipchain.report.document.terminal import PIPE_WIDTH, count_columns
from ipchain.report.markdown import format_verdict
from ipchain.report.setup_summary import LedgerSetup
from ipchain.report.summary import Summary
from ipchain.report.terminal.checks import choose_verdict_tone
from ipchain.report.terminal.common_lines import flatten_title
from ipchain.report.terminal.printable import PrintableRun
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.sentences.sentence import Count, Section, Sentence, translate

_say: Final = Section("run-view")

_USUAL_GOVERNANCE: Final = "one-office-one-vote"
_MAX_NAMED_VALIDATORS: Final = 10


def format_header(run: PrintableRun, *, verbose: int) -> Iterator[Block]:
    """Format the title, behind the verdict unless the run holds, and the line of settings."""
    summary = run.summary
    title = StyledText(flatten_title(summary.title, run.language), "strong")
    if summary.has_failed or summary.verdict in ("does-not-hold", "not-tested"):
        yield HangingLine("", (StyledText(f"{format_verdict(summary)}: ", choose_verdict_tone(summary)), title))
    else:
        yield HangingLine("", title)

    further_settings = list(_list_further_settings(summary))
    fields = [
        _describe_nodes(summary),
        *_describe_consensus(summary, is_brief=bool(further_settings) or summary.live is not None),
        _say("seed", seed=summary.made_from.seed),
        *further_settings,
    ]
    if run.outcome == "identical":
        fields.append(_say("identical-run"))
    settings = " · ".join(translate(field, run.language) for field in fields)

    with_hint = f"{settings} · {_say('more-detail').text(run.language)}"
    would_wrap_only_hint = count_columns(settings) <= PIPE_WIDTH < count_columns(with_hint)
    if not (verbose or run.outcome == "identical" or would_wrap_only_hint):
        settings = with_hint
    yield HangingLine("", StyledText(settings, "faint"))


def _describe_nodes(summary: Summary) -> Sentence:
    count = len(summary.nodes) or len(summary.offices)
    if summary.live is None:
        return _say("simulated-nodes", count=count)
    nodes = _say("live-nodes", count=count, transport=summary.made_from.transport)
    return nodes if summary.live.speed == "1" else _say("at-speed", nodes=nodes, speed=summary.live.speed)


def _describe_consensus(summary: Summary, *, is_brief: bool) -> Iterator[str]:
    """Describe the protocol and the quorum of each ledger. Ledgers with the same settings share a field."""
    if summary.setup is None:
        yield summary.protocol
        return
    if not summary.ledgers:
        yield _describe_quorum(summary.setup.ledgers[0], is_brief=is_brief)
        return

    names_by_quorum: dict[Sentence, list[str]] = {}
    for ledger in summary.setup.ledgers:
        names_by_quorum.setdefault(_describe_quorum(ledger, is_brief=True), []).append(ledger.name)
    if len(names_by_quorum) == 1:
        yield _say("equal-ledgers", count=len(summary.ledgers), consensus=next(iter(names_by_quorum)))
        return
    for quorum, names in names_by_quorum.items():
        yield _say("named-ledgers", names=tuple(names), consensus=quorum)


def _describe_quorum(ledger: LedgerSetup, *, is_brief: bool) -> Sentence:
    if ledger.hub:
        return _say("hub", office=ledger.hub)
    protocol = ledger.protocol if is_brief else _say("consensus", protocol=ledger.protocol)
    if ledger.total_votes is not None:
        return _say("weighted-quorum", protocol=protocol, quorum=Count(ledger.quorum), total=Count(ledger.total_votes))
    if ledger.validators == ledger.nodes:
        return _say("quorum", protocol=protocol, quorum=ledger.quorum, total=ledger.validators)
    quorum = _say("validator-quorum", protocol=protocol, quorum=ledger.quorum, total=ledger.validators)
    if ledger.validators > _MAX_NAMED_VALIDATORS:
        return quorum
    return _say("named-validators", quorum=quorum, offices=ledger.validator_codes)


def _list_further_settings(summary: Summary) -> Iterator[str]:
    """List the settings that are not the usual ones, and may change the result."""
    if summary.setup is not None and summary.setup.law != NEWEST_EDITION:
        yield _say("law", edition=summary.setup.law)
    if summary.setup is not None and summary.setup.is_law_assumed:
        yield Section("assumed")("quiet")
    is_overridden = any(override.startswith("registers=") for override in summary.made_from.overrides)
    if summary.setup is not None and summary.setup.registers != "one-title" and not is_overridden:
        yield Section("registers")(summary.setup.registers)
    if summary.concerns_governance:
        models = dict.fromkeys(summary.governance.split("+"))
        yield from (_say("governance", model=model) for model in models if model != _USUAL_GOVERNANCE)
    if summary.strict:
        yield "--strict"
    yield from summary.made_from.overrides
