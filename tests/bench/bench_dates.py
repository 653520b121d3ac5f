"""Compare the processor time of a cut of three days with that of a cut of a minute. The aim is a ratio of at most 2.

    python -m tests.bench.bench_dates

A filing waits at the office that is cut off. Each figure is the least of five runs, with loading and the answer.
"""

import time

import ipchain

STORY = """\
ipchain: 1
title: A filing during a cut
offices: [AU, JP, CN, EM]
parties: [acacia]
consensus: {model}
steps:
  - {{id: filing, at: 2026-07-13 09:00:30, register: {{right: nova, kind: trade-mark, at_office: JP, owner: acacia}}}}
faults:
  - {{at: 2026-07-13 09:00, for: {length}, partition: {{isolate: JP}}}}
ask: {{outcome: filing}}
"""
REPEATS = 5


def measure_seconds(text, expected_answer):
    durations = []
    for _ in range(REPEATS):
        started = time.process_time()
        answer = ipchain.run(ipchain.load_text(text)).answer
        durations.append(time.process_time() - started)
        assert answer.questions[0].value == expected_answer, answer
    return min(durations)


def main():
    for model in ("raft", "pbft"):
        minute_s = measure_seconds(STORY.format(model=model, length="1 min"), "yes")
        days_s = measure_seconds(STORY.format(model=model, length="3 days"), "yes")
        print(f"{model}: 1 min {minute_s:.3f} s, 3 days {days_s:.3f} s, ratio {days_s / minute_s:.2f}")


if __name__ == "__main__":
    main()
