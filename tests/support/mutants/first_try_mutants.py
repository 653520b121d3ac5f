"""Twenty mistakes and five harmless changes, to measure what `ipchain fuzz` finds at the first try.

A model wrote the list from the product's code, without reading the generator or the checkers, and before any run.
Do not replace or tune a row: the share that is found would no longer be that of a first try.

python -m tests.support.mutants.first_try_mutants [ID ...]

It prints the first seed and the checks, and exits 1 on a false alarm.

The rows of `tuning_mutants` are played only when their IDs are given.
"""

import sys
import traceback
from multiprocessing import Pool

import pytest

from ipchain.consensus.authority.finality import made_final_by
from ipchain.consensus.authority.lap_change import LapChange
from ipchain.consensus.hotstuff.chaining import Chaining
from ipchain.consensus.hotstuff.voting import Voting
from ipchain.consensus.pbft import recovery, view_change
from ipchain.consensus.pbft.normal_case import NormalCase
from ipchain.consensus.raft import election, following
from ipchain.consensus.raft.state import Replica
from ipchain.consensus.tendermint.algorithm import Algorithm
from ipchain.consensus.tendermint.message_log import MessageLog
from ipchain.errors import ComputerError
from ipchain.interop import proofs
from ipchain.interop.exchange import RecordExchange
from ipchain.interop.inbox import Inbox
from ipchain.interop.outbox import Outbox
from ipchain.rights.dealings import dealing, interests, royalties
from ipchain.rights.evidence import deposits
from ipchain.rights.maintenance import duties
from ipchain.tools.search.fuzz.campaign import play, schedule_of
from tests.support.mutants.mutant import own_edit
from tests.support.mutants.tuning_mutants import EARLIER

MISTAKE_SEEDS, HARMLESS_SEEDS = 300, 100

MISTAKES = (
    own_edit("G01", "raft", "a voter compares the candidate's log with its committed entries only",
             election._log_refusal, "r.log.last_term, r.log.last)", "r.log.term_at(r.commit), r.commit)"),
    own_edit("G02", "raft", "appends that came early stay in the buffer when a new term begins",
             Replica.set_hard_state, "self.out_of_order_appends.clear()", "pass"),
    own_edit("G03", "pbft", "a NEW-VIEW may rest on VIEW-CHANGE messages for other views",
             view_change.new_view_refusal, "view_change.view != message.view or ", ""),
    own_edit("G04", "pbft", "a restart drops the prepared certificates of executed requests above the checkpoint",
             recovery.recover, "prepared.items() if sequence > low",
             "prepared.items() if sequence > max(low, replica.executed)"),
    own_edit("G05", "hotstuff", "the certificate in a proposal is verified only if it is the highest so far",
             Voting._join, "justify not in (parent.certificate, replica.high) and not replica.holds(justify)", "False"),
    own_edit("G06", "hotstuff", "what the old members made final above the end of their epoch is still committed",
             Chaining.end_epoch, "self.final = None", "pass"),
    own_edit("G07", "tendermint", "the polka in a proposal may be for another value",
             MessageLog._refusal, "and polka.digest == message.digest", ""),
    own_edit("G08", "tendermint", "a later polka for another value does not free a locked office to prevote",
             Algorithm.upon_proposal_with_polka, " or locked.round <= proposal.polka.round", ""),
    own_edit("G09", "authority", "a TurnTimeout of an earlier lap counts for opening this one",
             LapChange._heard_before, " if give_up.turn >= turn - 1", ""),
    own_edit("G10", "authority", "the shortcut to finality counts blocks, not different signers",
             made_final_by, "len(set(map(_signer, first)))", "len(first)"),
    own_edit("G11", "hub", "a fee paid to one office settles the instalment of that day at another",
             duties.DutySchedule._collect_paid_due_dates,
             "payment.office == self.part.office and payment.duty == self.name", "payment.duty == self.name"),
    own_edit("G12", "hub", "a fee that rises with the years always costs its first amount",
             duties.DutySchedule._compute_amount, "index if len(amounts) > 1 else 0", "0"),
    own_edit("G13", "hub", "a payment of one royalty counts for every royalty of the right in that register",
             royalties._sum_payments, "payment.licence_reference == references.get(payment.office)",
             "payment.office in references"),
    own_edit("G14", "hub", "a deposit is published on its day although its right has ended",
             deposits.publish, "part is not None and not part.is_live", "False"),
    own_edit("G15", "hub", "ending a party's licences in one register ends those in all others",
             dealing.end_licence, " if licence.office == case.office", ""),
    own_edit("G16", "hub", "the buyer of a pledged right disposes of it without the pledgee",
             interests._list_consent_groups, " or not right.title.share_of(interest.debtor)", ""),
    own_edit("G17", "ledgers", "a valid signature counts although its office is not among the believed signers",
             proofs.find_signature_fault, "not set(signers) <= set(trusted.offices)", "False"),
    own_edit("G18", "ledgers", "the sender takes a refusal under the receiver's law for an acceptance",
             RecordExchange.judge_reply, "packet.to_office, case, taken=not reason",
             'packet.to_office, case, taken=reason not in {*FORMAL_REFUSALS, "released"}'),
    own_edit("G19", "ledgers", "the old signers do not sign the handover that ends their epoch",
             Outbox.prove, "number >= self._epochs[epoch + 1][0]", "number >= self._epochs[epoch + 1][0] - 1"),
    own_edit("G20", "ledgers", "an old proof keeps a link awake: its arrival counts, not its signed time",
             Inbox.admit, "min(proof.head.time, at)", "at"),
)  # fmt: skip

HARMLESS = (
    own_edit("G21", "raft", "a follower acknowledges every commit notice",
             following._accept, "entries or match > r.leader_match_index", "True"),
    own_edit("G22", "pbft", "messages that came before their view are handled in the reverse order of their senders",
             NormalCase.take_early, "sorted(self._early)", "sorted(self._early, reverse=True)"),
    own_edit("G23", "tendermint", "a missing value is asked of a quorum of its voters, not of a third",
             Algorithm._body_of, "asked_power >= state.validators.weak", "asked_power >= state.validators.quorum"),
    own_edit("G24", "hub", "the holders of a deposit are listed by their codes, not in the order of handing out",
             deposits.hand_out, "dict.fromkeys((*stored.holders, *new_holders))",
             "sorted({*stored.holders, *new_holders})"),
    own_edit("G25", "ledgers", "the Merkle path of a proof is checked before its signatures",
             proofs.find_proof_fault,
             "or find_signature_fault(proof, link, trusted)\n        or find_merkle_path_fault(proof)",
             "or find_merkle_path_fault(proof)\n        or find_signature_fault(proof, link, trusted)"),
)  # fmt: skip

BY_ID = {one.id: one for one in (*MISTAKES, *HARMLESS, *EARLIER)}


def search(name):
    """The first alarm and the first crash, each with its seed, or empty. Only an alarm ends the search."""
    change, crash = BY_ID[name], ""
    with pytest.MonkeyPatch.context() as patches:
        change.plant(patches)
        for seed in range(HARMLESS_SEEDS if change in HARMLESS else MISTAKE_SEEDS):
            try:
                broken = play(schedule_of(change.models[0], seed)).broken
            except MemoryError, ComputerError:
                raise
            except Exception as error:  # noqa: BLE001 - a crash is a result, as in `ipchain fuzz`
                place = traceback.extract_tb(error.__traceback__)[-1].name
                crash = crash or f"{seed}: {type(error).__name__} in {place}"
                continue
            if broken:
                return f"{seed}: {', '.join(broken)}", crash
    return "", crash


def main(names):
    """Print a row for each change, and the totals."""
    if unknown := [name for name in names if name not in BY_ID]:
        return f"unknown: {', '.join(unknown)}; there are {', '.join(BY_ID)}"
    mistakes, harmless = [], []
    print("| id | target | change | first alarm | first crash |\n|---|---|---|---|---|", flush=True)
    # Each change gets a new process, because the product caches signed bytes and verified certificates.
    with Pool(1, maxtasksperchild=1) as pool:
        for name, (alarm, crash) in zip(names, pool.imap(search, names), strict=True):
            change = BY_ID[name]
            (harmless if change in HARMLESS else mistakes).append("alarm" if alarm else "crash" if crash else "quiet")
            print(f"| {name} | {change.models[0]} | {change.says} | {alarm or '-'} | {crash or '-'} |", flush=True)
    for what, ends in (("mistakes", mistakes), ("harmless changes", harmless)):
        alarms, crashes, quiet = map(ends.count, ("alarm", "crash", "quiet"))
        print(f"{len(ends)} {what}: {alarms} with an alarm, {crashes} with only a crash, {quiet} with neither")
    return int(any(end != "quiet" for end in harmless))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:] or [one.id for one in (*MISTAKES, *HARMLESS)]))
