"""Events that many processes tell, in one order."""

from ipchain.live.processes.event_merger import EventMerger
from ipchain.trace import Lost, OfficePaused, OfficeResumed, Trace


def gathering(patience_us=100):
    trace, seen = Trace(), []
    at_once = {OfficePaused: (lambda now, event: seen.append((now, event.office)),)}
    return EventMerger(trace, at_once, patience_us), trace, seen


def offices(trace):
    return [(now, event.office) for now, event in trace]


def test_events_enter_the_trace_in_the_order_of_their_moments_and_then_of_telling():
    told, trace, seen = gathering()
    for at, office in ((30, "US"), (10, "EM"), (20, "RU"), (10, "AU")):
        told.take(at, OfficePaused(office))
    assert seen == [(30, "US"), (10, "EM"), (20, "RU"), (10, "AU")]
    told.settle(120)
    assert offices(trace) == [(10, "EM"), (10, "AU"), (20, "RU")]
    assert told.close() == 30
    assert offices(trace) == [(10, "EM"), (10, "AU"), (20, "RU"), (30, "US")]


def test_what_is_told_too_late_counts_from_then():
    told, trace, _ = gathering()
    told.take(50, OfficePaused("EM"))
    told.settle(200)
    told.take(20, OfficePaused("RU"))
    told.take(60, OfficeResumed("EM", 0))
    told.close()
    assert offices(trace) == [(50, "EM"), (50, "RU"), (60, "EM")]


def test_messages_are_kept_as_messages():
    trace = Trace(keep_messages=False)
    told = EventMerger(trace, {}, 0)
    told.take(5, Lost("EM", "RU", "PreVote", "lost"))
    assert told.close() == 5
    assert not trace.records
