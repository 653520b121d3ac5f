"""The safety kernel signs one statement per term, phase and height, and requires it to be durable."""

import pytest
from msgspec import Struct

from ipchain.consensus.core import NOTHING, Broadcast, CoreStatus, Persist
from ipchain.consensus.safety_kernel import WHOLE_TERM, HaltingCore, Promise, SafetyKernel, Statement, WouldEquivocate
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import OfficeHalted
from ipchain.identity.keys import IdealSignatures

ME = OfficeId("QA")
VOTE = "vote"


class Bound(Struct, frozen=True):
    """A record of a made-up protocol."""

    term: int | tuple[int, int]
    height: int
    statement: bytes


class Unrelated(Struct, frozen=True):
    """A record without a statement."""


def promise_of(record):
    if isinstance(record, Unrelated):
        return None
    return Promise(record.term, (Statement(VOTE, record.height, record.statement),))


def kernel(*records, first_term=0):
    made = SafetyKernel(IdealSignatures("test").create_signer(ME), "pbft", first_term, promise_of)
    for record in records:
        made.replay(record)
    return made


def refusal(deed, *about):
    with pytest.raises(WouldEquivocate) as refused:
        deed(*about)
    return refused.value.code


def test_the_same_question_again_has_the_same_signature_and_another_answer_has_none():
    safety = kernel()
    first = safety.sign(1, VOTE, 7, b"yes")
    assert safety.sign(1, VOTE, 7, b"yes") == first
    assert refusal(safety.sign, 1, VOTE, 7, b"no") == "safety.one-answer"
    assert safety.sign(1, VOTE, 8, b"no") != first


def test_an_answer_leaves_only_when_a_record_holds_it():
    safety, out = kernel(), []
    safety.sign(1, VOTE, 7, b"yes")
    assert refusal(safety.require_durable, 1, VOTE, 7) == "safety.answer-is-durable"
    safety.persist(Bound(1, 7, b"yes"), out)
    safety.require_durable(1, VOTE, 7)
    assert out == [Persist(Bound(1, 7, b"yes"))]


def test_a_record_that_contradicts_a_signature_is_not_written():
    safety, out = kernel(), []
    safety.sign(1, VOTE, 7, b"yes")
    assert refusal(safety.persist, Bound(1, 7, b"no"), out) == "safety.one-answer"
    assert out == []


def test_after_a_crash_an_office_is_bound_by_its_records():
    safety = kernel(Bound(1, 7, b"yes"), Unrelated(), Bound(2, 7, b"no"))
    assert refusal(safety.sign, 2, VOTE, 7, b"yes") == "safety.one-answer"
    safety.sign(2, VOTE, 7, b"no")
    safety.require_durable(2, VOTE, 7)


def test_a_term_that_was_left_never_comes_back():
    safety, out = kernel(Bound(2, WHOLE_TERM, b"left for 2")), []
    assert refusal(safety.sign, 1, VOTE, 7, b"yes") == "safety.question-is-open"
    assert refusal(safety.persist, Bound(1, 7, b"yes"), out) == "safety.terms-only-grow"
    assert refusal(safety.require_durable, 1, VOTE, 7) == "safety.answer-is-durable"


def test_a_signature_made_for_the_next_term_still_binds_in_it():
    """The record that begins a term may hold a signature of that term."""
    safety, out = kernel(Bound(1, 7, b"yes")), []
    safety.sign(2, VOTE, 7, b"no")
    assert refusal(safety.persist, Bound(2, 7, b"yes"), out) == "safety.one-answer"


def test_what_is_settled_is_forgotten_and_not_asked_again_in_this_term():
    safety, out = kernel(Bound(1, WHOLE_TERM, b"here"), Bound(1, 7, b"yes"), Bound(1, 8, b"yes")), []
    safety.close(7)
    assert len(safety) == 2
    assert refusal(safety.sign, 1, VOTE, 7, b"no") == "safety.question-is-open"
    safety.sign(1, VOTE, 8, b"yes")
    safety.persist(Bound(2, 7, b"no"), out)
    assert safety.sign(2, VOTE, 7, b"no"), "a new term may carry over what is settled here, for others"


def test_a_record_without_a_statement_binds_to_silence():
    safety = kernel(Bound(3, WHOLE_TERM, b""))
    assert refusal(safety.sign, 3, VOTE, WHOLE_TERM, b"yes") == "safety.one-answer"


def test_where_rounds_begin_anew_with_each_height_a_term_is_both():
    safety = kernel(Bound((7, 3), WHOLE_TERM, b"yes"), Bound((8, 0), WHOLE_TERM, b"yes"), first_term=(1, 0))
    assert refusal(safety.sign, (7, 4), VOTE, WHOLE_TERM, b"no") == "safety.question-is-open"
    safety.sign((8, 1), VOTE, WHOLE_TERM, b"no")


def test_a_fact_is_attested_without_a_question():
    assert kernel().attest(b"the ledger says so") == kernel().attest(b"the ledger says so")


class Forgetful:
    """A core that votes for whatever it hears, and asks its kernel."""

    def __init__(self):
        self._safety = kernel()

    def start(self, now):
        return self.receive(now, ME, b"yes")

    def request(self, _now):
        return NOTHING

    def receive(self, _now, _sender, message):
        out = []
        self._safety.sign(1, VOTE, 7, message)
        self._safety.persist(Bound(1, 7, message), out)
        return [*out, Broadcast(message)]

    def timeout(self, now, timer):
        return self.receive(now, ME, timer)

    @property
    def status(self):
        return CoreStatus("voter", 1, ME, 6)


@pytest.mark.parametrize("contradict", [lambda c: c.receive(1, ME, b"no"), lambda c: c.timeout(1, b"no")])
def test_an_office_that_would_contradict_itself_halts_and_says_nothing_more(contradict):
    core = HaltingCore(ME, Forgetful())
    assert core.start(0) == core.receive(0, ME, b"yes")
    assert core.status == CoreStatus("voter", 1, ME, 6)
    (halted,) = contradict(core)
    assert isinstance(halted.event, OfficeHalted)
    assert "b'yes'" in halted.event.why
    assert "b'no'" in halted.event.why
    assert core.status == CoreStatus("halted", 1, None, 6)
    assert core.fast_path(core.receive)(2, ME, b"yes") == core.request(2) == core.timeout(2, b"yes") == NOTHING


def test_a_copy_is_confirmed_only_by_a_core_that_can_find_out_and_never_by_a_halted_one():
    class Certain(Forgetful):
        def confirm(self, now, reference):
            return self.timeout(now, reference)

    assert HaltingCore(ME, Forgetful()).confirm(0, b"yes") == NOTHING
    certain = HaltingCore(ME, Certain())
    assert certain.confirm(0, b"yes") == certain.start(0)
    certain.timeout(1, b"no")
    assert certain.confirm(2, b"yes") == NOTHING
