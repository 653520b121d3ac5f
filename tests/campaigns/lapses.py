"""Hold the registers against real records of lapses, restorations and later terms.

    python -m tests.campaigns.lapses

Plays every row of tests/support/rights/real_records.csv, prints those that are not right, and counts by office and
sort.

Exit code 1: a row has another outcome than the table names.
"""

import sys
from collections import Counter, defaultdict

from tests.support.rights.real_records import RIGHT, UNKNOWN, WRONG, judged, records


def main():
    counts, surprises = defaultdict(Counter), 0
    for record in records():
        outcome, answer = judged(record)
        counts[record.office, record.sort][outcome] += 1
        surprises += outcome != record.outcome
        if {outcome, record.outcome} != {RIGHT}:
            print(
                f"{record}: {record.means} {record.day}; {outcome}, {answer} ({record.not_right or 'no cause named'})"
            )
    counts["all", ""] = sum(counts.values(), Counter())
    print(f"\n{'office':8}{'sort':13}{RIGHT:>8}{WRONG:>8}{UNKNOWN:>8}")
    for (office, sort), count in counts.items():
        print(f"{office:8}{sort:13}{count[RIGHT]:8}{count[WRONG]:8}{count[UNKNOWN]:8}")
    return 1 if surprises else 0


if __name__ == "__main__":
    sys.exit(main())
