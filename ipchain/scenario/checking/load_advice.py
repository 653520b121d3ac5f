"""Warns about a load that the law of an office will refuse."""

from ipchain.foundation.names import OfficeId
from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import REFUSED_LOAD_CODE
from ipchain.rights.office_law.law import build_office_laws, clear_kinds_of_courts
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.steps import Load
from ipchain.sentences.reasons import REGISTER_REASONS


def warn_of_refused_load(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about each load that files a kind of right at offices that do not accept it."""
    if not scenario.load:
        return
    profiles = {office.code: office.legal for office in scenario.offices}
    laws = clear_kinds_of_courts(build_office_laws(profiles), scenario.courts)
    blocks_by_line = {block.locate_key("register").line: block for block in top.blocks("load")}

    for load in scenario.load:
        offices = _list_filing_offices(scenario, load)
        offices_by_reason: dict[str, list[OfficeId]] = {}
        for office in offices:
            if office in laws and (reason := laws[office].check_kind(load.find_kind(office))):
                offices_by_reason.setdefault(reason, []).append(office)

        for reason, refusing_offices in offices_by_reason.items():
            message = f"{format_short_list(refusing_offices)} will refuse every filing of this load ({load.kind.value})"
            advice = f"{REGISTER_REASONS[reason].text()} Name other offices in 'at_offices', or file another kind."
            report.add(REFUSED_LOAD_CODE, blocks_by_line[load.line].locate_key("register"), message, "", advice)


def _list_filing_offices(scenario: Scenario, load: Load) -> list[OfficeId]:
    """List the offices that receive the load's filings. Empty for a plugin, which may choose its own acts."""
    if scenario.plugin(load.arrivals) is not None:
        return []
    if scenario.is_lone:
        return [scenario.offices[0].code]
    if load.acts:
        return list(dict.fromkeys(act.office for act in load.acts if act.verb == "register"))
    return list(load.at_offices)
