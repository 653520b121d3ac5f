"""The events of several processes are merged in order of time."""

from ipchain.foundation.trace import Lost, OfficePaused, OfficeResumed, Trace
from ipchain.simulator.live.processes.event_merger import EventMerger


def merger(delay_us=100):
    trace, seen = Trace(), []
    at_once = {OfficePaused: (lambda now, event: seen.append((now, event.office)),)}
    return EventMerger(trace, at_once, delay_us), trace, seen


def offices(trace):
    return [(now, event.office) for now, event in trace]


def test_events_enter_the_trace_in_the_order_of_their_moments_and_then_of_telling():
    told, trace, seen = merger()
    for at, office in ((30, "US"), (10, "EM"), (20, "RU"), (10, "AU")):
        told.add(at, OfficePaused(office))
    assert seen == [(30, "US"), (10, "EM"), (20, "RU"), (10, "AU")]
    told.flush(120)
    assert offices(trace) == [(10, "EM"), (10, "AU"), (20, "RU")]
    assert told.close() == 30
    assert offices(trace) == [(10, "EM"), (10, "AU"), (20, "RU"), (30, "US")]


def test_a_late_event_gets_the_time_of_the_last_recorded_one():
    told, trace, _ = merger()
    told.add(50, OfficePaused("EM"))
    told.flush(200)
    told.add(20, OfficePaused("RU"))
    told.add(60, OfficeResumed("EM", 0))
    told.close()
    assert offices(trace) == [(50, "EM"), (50, "RU"), (60, "EM")]


def test_messages_are_kept_as_messages():
    trace = Trace(keep_messages=False)
    told = EventMerger(trace, {}, 0)
    told.add(5, Lost("EM", "RU", "PreVote", "lost"))
    assert told.close() == 5
    assert not trace.records
