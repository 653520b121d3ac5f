"""Bugs that the fuzzer has found. Each mutant undoes a fix, and its id names a file in `tests/mutants/regressions`."""

from ipchain.analysis.checkers.ledger.signatures import CertificateValidityGuarantee as Certificates
from ipchain.analysis.checkers.second_reading import periods
from ipchain.analysis.checkers.second_reading.dates import InternationalRegistration, PartDates
from ipchain.analysis.checkers.second_reading.record import RightState
from ipchain.consensus.pbft.normal_case import NormalCase
from ipchain.consensus.raft.progress import Leadership
from ipchain.office.adversary.byzantine_office import ByzantineOffice
from ipchain.office.relay import RelayBatcher
from ipchain.rights import judge
from ipchain.rights.legal_effects import ranking
from ipchain.rights.prosecution import challenges, routes
from ipchain.scenario.driver.new_store import StoreReplacement
from ipchain.scenario.driver.queries import VoucherRound
from ipchain.simulator.linked_ledgers.block_order import BlockEventOrderer
from ipchain.simulator.linked_ledgers.lock_owner import HashLockOwner
from ipchain.simulator.linked_ledgers.world import Ecosystem
from ipchain.tools.search.shrinking.reproduction import CRASH
from tests.support.mutants.mutant import Mutant, around, does_nothing, edited, put, together


def _undo(name, check, plant):
    return Mutant(name, name, "own", (check,), plant)


def _forget_when_it_asked(reset_quorum_check):
    def reset(leadership):
        reset_quorum_check(leadership)
        leadership.previous_checked_beat = 0

    return reset


def _let_lock_owner_pick(office):
    """The owner neither skips an expelled office nor reacts to its refusal; either would hide the other bugs."""
    return together(
        edited(HashLockOwner._pick_next_office, "pick_writer(self._turn)", office),
        put(HashLockOwner, "on_open_executed", does_nothing),
    )


MUTANTS = (
    _undo("raft-slow-leader", "filing-is-committed", around(Leadership, "reset_quorum_check", _forget_when_it_asked)),
    _undo("pbft-fetched-epoch", "messages-keep-rules",
          edited(NormalCase.propose, "replica.next_sequence <= replica.executed:", "False:")),
    _undo("tendermint-quorum-of-double", "commit-quorum",
          edited(ByzantineOffice._filter_effects_of_double, "type(event) is QuorumReached", "False")),
    _undo("hotstuff-twin-replies", CRASH, together(
        edited(ByzantineOffice._split_by_receiver, "effect.to == self._context.me", "False"),
        edited(ByzantineOffice._apply_attacks, "effect.to == self._context.me", "False"),
    )),
    _undo("relay-of-proposed-entry", "steady-leader", edited(RelayBatcher.is_due.fget, "oldest is None or ", "")),
    _undo("authority-new-store", "filing-is-committed",
          edited(StoreReplacement._find_submitter, "isinstance(settings, AuthoritySettings)", "False")),
    _undo("certificate-of-byzantine-office", "certificates-verify",
          edited(Certificates.__init__, "set(byzantine_steps)", "set()")),
    _undo("certificate-under-replaced-key", "certificates-verify",
          edited(Certificates._on_issued, "owner not in informed_offices", "False")),
    _undo("certificate-of-observer", "certificates-verify", edited(Certificates.__init__, "set(observers)", "set()")),
    _undo("certificate-during-key-change", "certificates-verify",
          edited(VoucherRound._on_checked, "self._renew is not None", "False")),
    _undo("sale-in-the-block-of-arrival", "one-title", edited(BlockEventOrderer.push, " and not waiting:", ":")),
    _undo("arrival-in-an-unwritten-block", "one-title",
          edited(Ecosystem._record_final_titles, " if copy.height <= committed_height", "")),
    _undo("lapsed-lock-expelled-office", "title-is-back", _let_lock_owner_pick("pick_free_office(self._tries)")),
    _undo("secret-to-expelled-office", "one-title", _let_lock_owner_pick("pick_free_office(self._turn)")),
    _undo("title-decided-twice", "owner", put(ranking, "_is_title_decided_after_last_sale", lambda *_: False)),
    _undo("designated-court", "due-dates", edited(periods.find_refusal_period_end, "or office in book.courts", "")),
    _undo("designated-again", "register-rules",
          edited(RightState.is_tacitly_accepted, "== designation.refusal_end_day", "not in (0, None, NEVER)")),
    _undo("renewal-after-longest-term", "due-dates",
          edited(routes.renew_international_registration, "(with_own_part and", "(False and")),
    _undo("opposition-before-advertisement", "register-rules",
          edited(challenges._check_opposition_window, " or is_examined_first", "")),
    _undo("transitional-national-phase", "due-dates",
          edited(routes.open_designated_part, "international_filing=right.filed_on", "international_filing=None")),
    _undo("correction-after-withdrawal", "register-rules", edited(judge.apply_rule, "corrects_ended_part or ", "")),
    _undo("grant-before-filing", "register-rules",
          edited(periods._compute_first_term, "if dates.stage and", 'if dates.stage == "published" and')),
    _undo("licence-beyond-old-design", "due-dates", edited(PartDates.begin_term, " and not law.at_least", "")),
    _undo("basic-mark-after-its-term", "due-dates",
          edited(InternationalRegistration.find_dependent_end_day, " and day < basis.opposition_end_day", "")),
)  # fmt: skip
