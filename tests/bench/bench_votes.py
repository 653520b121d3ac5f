"""Compare the processor time of a vote of three months with that of three minutes. The aim is a ratio of at most 2.

    python -m tests.bench.bench_votes

One office votes, so the motion lapses at its deadline. Each figure is the least of five runs, with loading and the
answer.
"""

from tests.bench.bench_dates import measure_seconds

STORY = """\
ipchain: 1
title: A vote that runs to its deadline
offices: [AU, JP, CN, EM]
consensus: {model}
governance: {{voting_period: {period}}}
steps:
  - {{id: motion, at: 2026-03-02 10:00, propose: {{at_office: EM, decision: expel-office, office: CN}}}}
  - vote: {{proposal: motion, ballots: {{EM: yes}}}}
ask: {{decision: motion}}
"""


def main():
    for model in ("raft", "pbft"):
        minutes_s = measure_seconds(STORY.format(model=model, period="3 min"), "lapsed")
        months_s = measure_seconds(STORY.format(model=model, period="3 months"), "lapsed")
        print(f"{model}: 3 min {minutes_s:.3f} s, 3 months {months_s:.3f} s, ratio {months_s / minutes_s:.2f}")


if __name__ == "__main__":
    main()
