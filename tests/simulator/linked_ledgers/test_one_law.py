"""One law on several ledgers: stories that once lost something at a border, the window, and drawn stories."""

from collections import Counter

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import PacketSent, RegisterShown
from ipchain.interop.publishing import Publisher
from ipchain.rights.acts import ACTS
from ipchain.rights.register import Registers
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.interop import same_law
from tests.support.interop.two_ledgers import EXTENDED, FILED, outcomes, played, scenario_of, seen, steps
from tests.support.paths import ROOT
from tests.support.wording.sentences import any_pattern, pattern, wording

SOLD = "{id: sale, assign: {right: mark, at_office: EM, from: ann, to: ben}}"
STALE = "{id: stale, license: {right: mark, at_office: JP, from: ann, to: ben, territory: [JP]}}"


def found(name, *, pauses=False, overrides=()):
    """With `pauses`, each step waits until the one before is known everywhere."""
    text = (ROOT / "tests/simulator/linked_ledgers/inputs" / f"{name}.ipchain.yaml").read_text(encoding="utf-8")
    lines, before = [], None
    for line in text.splitlines():
        step = line.partition("{id: ")[2].partition(",")[0] if "right: " in line else None
        waits = pauses and step and before and " at: " not in line
        lines.append(line.replace(f"{step},", f"{step}, after: {before}, reaches: known,", 1) if waits else line)
        before = step or before
    scenario, problems = parse("\n".join(lines), name, overrides=overrides)
    assert scenario is not None, [one.text() for one in problems]
    result = ipchain.run(scenario)
    assert result.verdict == "holds"
    return result


def lines(result):
    return {line.step: line.became.en for line in result.answer.steps}


def said(result):
    answer = result.answer
    grounds = (ground for one in answer.questions for ground in one.because)
    return " ".join(one.en for one in (*answer.sentences, *grounds, *answer.remarks))


@pytest.mark.slow
def test_acts_on_the_other_ledger_reach_a_division():
    in_japan = "right: mark, at_office: JP"
    story = steps(
        FILED.replace("[9]", "[9, 25]"),
        EXTENDED,
        f"{{at: 10 s, pledge: {{{in_japan}, from: ann, to: ben}}}}",
        "{at: 15 s, assign: {right: mark, at_office: EM, from: ann, to: ben, part_of: [25]}}",
        f"{{at: 25 s, discharge: {{{in_japan}, by: ben}}}}",
        "{id: licence, license: {right: mark, at_office: EM, from: ben, to: ann, territory: [JP], part_of: [25]}}",
        "{recognise: {entry_of: licence, at_office: JP}}",
    )
    result = played(story)

    assert result.ok
    assert set(outcomes(result).values()) == {("committed", ""), ("accepted", "")}
    for ledger in RunFacts(result).ledgers.values():
        state = ledger.law.ledger_state
        assert [interest.ended_on for interest in state.rights["mark/2"].items.interests] == [state.day]
        assert state.list_licensees("mark/2") == ("ann",)


@pytest.mark.slow
def test_a_patent_that_has_ceased_does_not_come_to_life_by_moving():
    result = found("ceased-patent-lives-on")

    assert (outcomes(result)["m"], outcomes(result)["s"][0]) == (("refused", "life-cycle"), "refused")
    assert pattern("ask.full-owner-of-ended").search(result.answer.text())


@pytest.mark.slow
def test_the_answer_says_that_dealings_stop_only_on_the_sender():
    result = found("dealing-while-title-on-its-way")

    assert outcomes(result)["m"] == ("refused", "life-cycle")
    dealt = wording("answer.move-dealt-meanwhile", right="AURORA", sender="a", acts="the exclusive licence")
    assert dealt[0].upper() + dealt[1:] in said(result)


@pytest.mark.slow
def test_an_exclusive_licence_travels_with_the_title():
    line = lines(found("move-drops-exclusive-licence"))["l2"]

    rival = wording("answer.act-exclusive-licence", right="AURORA", to="Borealis")
    assert wording("law.line-conflicts", steps=rival) in line


@pytest.mark.slow
def test_the_office_that_got_the_title_can_license_it():
    assert outcomes(found("no-licence-where-title-arrived"))["l"] == ("committed", "")


@pytest.mark.slow
def test_a_sale_against_an_order_is_refused_or_else_contested():
    at_once, later = found("sale-against-court-order"), found("sale-against-court-order", pauses=True)

    assert outcomes(later)["s"] == ("refused", "frozen")
    assert (later.metrics["crossed"].total, at_once.metrics["crossed"].total) == (0, 1)
    assert wording("ask.full-legal-owner-contested") in at_once.answer.text()
    order = wording("answer.news-freeze", office="Patent Court")
    acceptance = pattern("answer.crossed-entered", office="EUIPO", act=pattern("answer.act-sale"))
    assert pattern("answer.crossed-same-block", did=acceptance, news=order).search(said(at_once))
    assert wording("answer.line-crossed", news=order, outcome="refused: frozen") in lines(at_once)["s"]
    assert "contested" in lines(at_once)["s"]


@pytest.mark.slow
def test_the_seller_does_not_keep_the_part_abroad():
    at_once, later = found("seller-keeps-the-part-abroad"), found("seller-keeps-the-part-abroad", pauses=True)

    assert [outcomes(later)[step][1] for step in ("r", "lb", "la", "su")] == ["", "", "not-owner", "not-owner"]
    news = "news of the assignment of AURORA to Borealis"
    assert [step for step, line in lines(at_once).items() if news in line] == ["r", "lb"]
    assert outcomes(at_once)["su"] == ("refused", "not-owner")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize("seed", range(1, 9))
def test_a_sub_licence_does_not_overtake_its_parent(seed):
    assert found("sub-licence-overtakes", overrides=(f"seed={seed}",)).metrics["legal_gap"].total == 0


@pytest.mark.slow
def test_two_exclusive_licences_collide_by_whatever_route_they_come():
    result = found("two-exclusive-licences-by-two-routes")

    rival = wording("answer.act-exclusive-licence", right="AURORA", to="Borealis")
    rivals = f"{rival} (submitted to EUIPO) and {rival} (submitted to Rospatent)"
    assert lines(result)["r2"].startswith(f"on the ledger; {wording('law.line-conflicts', steps=rivals)}")
    assert any_pattern(("law.line-conflicts", "ask.conflicting"), steps=rivals).search(said(result))


@pytest.mark.slow
def test_a_licence_from_the_former_owner_is_told():
    result, later = found("two-owners-two-ledgers"), found("two-owners-two-ledgers", pauses=True)

    assert pattern("answer.crossed-entered", office="Rospatent", act=pattern("answer.act-exclusive-licence")).search(
        said(result)
    )
    assert pattern("answer.crossed-refused", office="Rospatent", act=pattern("answer.act-licence")).search(said(result))
    assert {one.owners for part in result.parts.values() for _, one in part.trace.only(RegisterShown)} == {
        (("volga", 1, 1),)
    }
    assert [outcomes(later)[step] for step in ("lic", "lic2")] == [("refused", "not-owner"), ("committed", "")]


class TestSharingLess:
    @pytest.mark.slow
    def test_a_link_without_titles_leaves_two_owners_and_the_answer_names_the_cause(self):
        link = "links: [{id: bridge, between: [west, east], shares: [parts, licences]}]"
        result = ipchain.run(
            scenario_of(link, steps(FILED, EXTENDED, SOLD, STALE.replace("stale,", "stale, at: 30 s,")))
        )

        assert result.verdict == "holds"
        why = wording("answer.unheard-unshared", link="bridge", what="ownership")
        assert f'Ben on "west" and Ann on "east"; {why}' in said(result)
        assert result.metrics["crossed"].total == 1

    @pytest.mark.slow
    def test_an_unshared_part_counts_as_live(self):
        ended = "{id: end, surrender: {right: mark, at_office: JP}}"
        licensed = "{id: licence, at: 30 s, license: {right: mark, at_office: EM, from: ann, to: ben, territory: [JP]}}"
        result = played("links: [{between: [west, east], shares: []}]", steps(FILED, EXTENDED, ended, licensed))
        (crossed,) = RunFacts(result).law.crossed_steps.values()

        assert result.ok
        assert (crossed.reference, crossed.update_reference, crossed.arrived_at) == ("licence", "end", None)
        assert (crossed.outcome.status, crossed.reference_outcome.reason) == ("committed", "territory-outside-right")


class TestTheWindow:
    SILENT = "faults: [{after: extend, for: 10 s, relay: {link: bridge, what: silent}}]"

    @pytest.mark.slow
    def test_news_time_is_how_long_the_last_copy_took(self):
        quick, slow = (ipchain.run(scenario_of(steps(FILED, EXTENDED, SOLD), *more)) for more in ((), (self.SILENT,)))

        assert 0 < quick.metrics["news_time"].max < 3 * SECOND
        assert 9 * SECOND < slow.metrics["news_time"].max < 13 * SECOND

    @pytest.mark.slow
    def test_a_step_that_waits_until_another_is_known_does_not_cross_it(self):
        waiting = STALE.replace("stale,", "stale, after: sale, reaches: known,")
        result = played(
            steps(FILED, EXTENDED, SOLD, waiting), self.SILENT, "expect: [{limit: {metric: crossed, at_most: 0}}]"
        )

        assert result.ok
        assert outcomes(result)["stale"] == ("refused", "not-owner")

    @pytest.mark.slow
    def test_a_limit_on_crossed_entries_fails_the_run_and_crossing_alone_does_not(self):
        story = steps(FILED, EXTENDED, SOLD, STALE)

        assert played(story, self.SILENT).ok
        assert not played(story, self.SILENT, "expect: [{limit: {metric: crossed, at_most: 0}}]").ok

    @pytest.mark.slow
    def test_a_sale_that_splits_a_right_only_for_want_of_news_is_crossed(self):
        ended = "{id: end, surrender: {right: mark, at_office: JP}}"
        sale = SOLD.replace("to: ben", "to: ben, territory: [EM]")
        result = ipchain.run(scenario_of(steps(FILED, EXTENDED, ended, sale), self.SILENT))

        due = wording("answer.crossed-due-other-owners")
        surrender = "the surrender of the trade mark"
        assert wording("answer.line-crossed", news=surrender, outcome=due) in lines(result)["sale"]

    def test_on_one_ledger_a_step_is_known_when_it_is_decided(self):
        file = {"offices": ["EM"], "parties": {"ann": {"name": "Ann", "home": "EM"}}, "duration": "10 s"}
        filing = {"right": "mark", "kind": "design", "at_office": "EM", "owner": "ann"}
        asked = {"id": "ask", "after": "file", "reaches": "known", "query": {"right": "mark", "at_office": "EM"}}

        assert (
            outcomes(ipchain.run(file | {"steps": [{"id": "file", "register": filing}, asked]}))["ask"][0] == "answered"
        )

    @pytest.mark.slow
    def test_an_extension_that_comes_too_late_is_withdrawn_and_can_be_asked_again(self):
        again = "{id: again, at: 30 s, extend: {right: mark, at_office: EM, to: [JP]}}"
        link = "links: [{id: bridge, between: [west, east], expires: 5 s}]"
        result = played(link, steps(FILED, EXTENDED, again), self.SILENT.replace("after: extend", "after: file"))

        assert result.ok
        assert (outcomes(result)["extend"], outcomes(result)["again"]) == (("refused", "too-late"), ("accepted", ""))
        assert all(one.expires_at > 10**9 * SECOND for _, _, one in seen(result, PacketSent) if one.kind == "items")


class TestSameRecord:
    def broken(self, *pieces):
        result = played(steps(FILED, EXTENDED, SOLD), *pieces)
        return {one.id: str(one.observed) for one in result.verdicts if one.finding is Finding.DOES_NOT_HOLD}

    @pytest.mark.slow
    def test_a_title_that_is_not_published_is_found(self, monkeypatch):
        lacking = Publisher.list_missing_items
        monkeypatch.setattr(
            Publisher,
            "list_missing_items",
            lambda *how: [one for one in lacking(*how) if one.item_type != "title" or one.version == 1],
        )

        difference = pattern("observed.same-record.differ", what=wording("observed.same-record.title"), right="mark")
        assert difference.search(self.broken()["same-record"])

    @pytest.mark.slow
    def test_an_item_that_is_counted_as_copied_and_is_not_is_found(self, monkeypatch):
        copy_in = Registers.merge_foreign_items
        monkeypatch.setattr(
            Registers,
            "merge_foreign_items",
            lambda self, name, items, at: copy_in(self, name, [one for one in items if one.version == 1], at),
        )

        difference = pattern("observed.same-record.differ", what=wording("observed.same-record.title"), right="mark")
        assert difference.search(self.broken()["same-record"])

    @pytest.mark.slow
    def test_news_on_its_way_is_excused_only_while_the_link_is_not_quiet(self, monkeypatch):
        assert self.broken("faults: [{after: extend, for: 35 s, relay: {link: bridge, what: silent}}]") == {}

        monkeypatch.setattr(
            "ipchain.interop.inbox.Inbox.is_out_of_order", lambda _, item: getattr(item, "kind", "") == "items"
        )
        assert "same-record" in self.broken("duration: 100 s")


class TestDrawnStories:
    @pytest.mark.slow
    def test_every_act_is_drawn(self):
        drawn = {verb for seed in range(300) for verb, _ in same_law.Story(seed).steps}

        # An extension brings its answers, and an import is no step.
        assert {same_law.STEP_OF.get(verb, verb) for verb in ACTS} - drawn == {"answer", "import"}

    @pytest.mark.slow
    @pytest.mark.sampled_in_ci(13)
    @pytest.mark.parametrize("seed", [16, *range(1, 12)])
    def test_with_pauses_the_law_is_that_of_one_ledger(self, seed):
        assert same_law.with_pauses(seed) == []

    @pytest.mark.slow
    @pytest.mark.sampled_in_ci(2)
    @pytest.mark.parametrize(("seeds", "min_crossed"), [((313, 1536), 1), (range(1, 25), 4)], ids=str)
    def test_without_pauses_all_copies_end_alike_and_another_outcome_is_crossed(self, seeds, min_crossed):
        seen = Counter()
        assert [(seed, one) for seed in seeds for one in same_law.without_pauses(seed, seen)] == []
        assert seen["with a crossed entry"] >= min_crossed
