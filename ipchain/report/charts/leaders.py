"""The leadership chart: each office's share of the time as leader, with a table of who led when."""

from collections.abc import Iterator

from ipchain.foundation.names import Micros
from ipchain.report.charts.formatting import format_time_in_ms
from ipchain.report.charts.share_bar import BarSegment, draw_share_bar
from ipchain.report.data.leaders import LeadershipData
from ipchain.report.document.blocks import Block, ChartBlock, Details, Paragraph, SectionFinding, Table
from ipchain.report.page.words import Localizer


def draw_leadership_shares(leaders: LeadershipData, words: Localizer) -> ChartBlock:
    """Chart each office's share of the time as leader, and the share without a leader."""
    segments = [
        BarSegment(office, led_us, words.length(led_us))
        for office, led_us in zip(leaders.offices, leaders.led_us, strict=True)
    ]
    vacant_us = leaders.vacant_us if leaders.idle_since_us is None else leaders.idle_since_us - sum(leaders.led_us)
    segments.append(BarSegment(words.say("charts.nobody"), vacant_us, words.length(vacant_us)))
    return draw_share_bar("leaders-shares", words.say("charts.leaders_shares_title"), segments, words)


def build_leadership_blocks(leaders: LeadershipData, words: Localizer) -> Iterator[Block]:
    """Yield the section on leaders. Its table has the numbers behind the network chart's bars."""
    yield SectionFinding(_summarise_leadership(leaders, words))
    yield draw_leadership_shares(leaders, words)

    periods: list[Block] = [_build_table(leaders, words)]
    if len(leaders.periods) < leaders.period_count:
        note = words.say("charts.note_first_rows", shown=len(leaders.periods), of=leaders.period_count)
        periods.append(Paragraph(note, "note"))
    yield Details(words.say("charts.leaders_title"), periods, "numbers on-screen")


def _summarise_leadership(leaders: LeadershipData, words: Localizer) -> str:
    times_in_lead = [(led_us, office) for led_us, office in zip(leaders.led_us, leaders.offices, strict=True) if led_us]
    if not times_in_lead:
        return words.say("charts.leaders_none")

    # On a tie, take the first office of the scenario.
    longest_us, code = max(times_in_lead, key=lambda pair: pair[0])
    office = words.get_office_name(code)
    share = words.format_percentage(longest_us / max(1, leaders.idle_since_us or leaders.ended_us))
    listed_leaders = {period.office for period in leaders.periods if period.until_us > period.since_us}
    count = len(listed_leaders.union(leader for _, leader in times_in_lead))
    if count == 1:
        summary = words.say("charts.leaders_one", office=office, share=share)
    else:
        summary = words.say("charts.leaders_several", count=count, office=office, share=share)
    if leaders.idle_since_us is not None:
        summary = words.sentences(summary, words.say("charts.without_idle_tail", at=words.time(leaders.idle_since_us)))

    if leaders.longest_vacant is None:
        return words.sentences(summary, words.say("charts.leaders_always"))
    since_us, until_us = leaders.longest_vacant
    vacancy = words.say(
        "charts.leaders_vacant",
        total=words.length(leaders.vacant_us),
        longest=words.length(until_us - since_us),
        at=words.time(since_us),
    )
    return words.sentences(summary, vacancy)


def _build_table(leaders: LeadershipData, words: Localizer) -> Table:
    """Tabulate the periods with and without a leader, in order of time."""
    round_word = words.say(f"charts.{leaders.round_word}")
    nobody = words.say("charts.nobody")
    periods: list[tuple[Micros, Micros, str, str]] = [
        (period.since_us, period.until_us, period.office, words.number(period.round)) for period in leaders.periods
    ]
    periods += [(since_us, until_us, nobody, "") for since_us, until_us in leaders.vacancies]

    rows = []
    for since_us, until_us, leader, round_ in sorted(periods):
        length = words.length(until_us - since_us)
        rows.append((format_time_in_ms(since_us), format_time_in_ms(until_us), leader, round_, length))
    say = words.say
    headings = (say("charts.from"), say("charts.until"), say("charts.leader"), round_word, say("charts.length"))
    return Table(headings, tuple(rows), "leader-periods", say("charts.leaders_title"))
