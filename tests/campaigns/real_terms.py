"""Hold the registers' count of terms against the expiry dates that EUIPO states for real marks.

    python -m tests.campaigns.real_terms FOLDER

FOLDER holds EUIPO's XML files of trade marks, one for each mark. Each mark with an expiry date is filed anew on its
filing day, and renewed on the last day of each term, up to the one that the office states. That day must be the last
on which the register shows the mark as registered.

Exit code 1: a last day differs, or a renewal was refused.
"""

import argparse
import re
import sys
from collections import Counter
from datetime import date, timedelta
from pathlib import Path

from ipchain.foundation.encoding import encode
from ipchain.ledger.transaction import SignedTransaction, Transaction
from ipchain.rights.actions import Register, Renew, encode_action
from ipchain.rights.register import Registers
from ipchain.scenario.data.law_editions import NEWEST_EDITION, load_profiles_under

DAY = timedelta(days=1)


def stated(text, element):
    found = re.search(rf"<{element}>(\d{{4}}-\d\d-\d\d)", text)
    return found and date.fromisoformat(found[1])


def played(filed_on, expiry):
    """The last day of the term that is nearest to the stated expiry, and the renewals that led to it."""
    registers = Registers(load_profiles_under(NEWEST_EDITION, ["EM"]))

    def enter(number, day, action):
        body = encode(Transaction("EM", number, day.toordinal(), str(number), *encode_action(action)))
        return registers.execute(number, 0, SignedTransaction(body, bytes(64))).outcome == "committed"

    enter(1, filed_on, Register("mark", "trade-mark", "owner", "", (), (), "", (), ""))
    renewals = 0
    while True:
        last_day = registers.right("mark").find_part("EM", registers.today).expires_on - DAY
        shown = [registers.build_view("mark", day).statuses[0][1] for day in (last_day, last_day + DAY)]
        assert shown == ["registered", "in-grace"], shown
        assert enter(renewals + 2, last_day, Renew("mark")), last_day
        if last_day.year >= expiry.year - 1:
            return last_day, renewals
        renewals += 1


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    asked = parser.parse_args()
    counts = Counter()
    for file in sorted(asked.folder.rglob("*.xml")):
        text = file.read_text(encoding="utf-8")
        filed_on, expiry = stated(text, "ApplicationDate"), stated(text, "ExpiryDate")
        if filed_on and expiry:
            last_day, renewals = played(filed_on, expiry)
            counts.update(marks=1, equal=last_day == expiry, renewals=renewals > 0, weekend=expiry.weekday() > 4)
            if last_day != expiry:
                print(f"{file.name}: filed {filed_on}; EUIPO states {expiry}, the register {last_day}")
    print(
        f"{counts['equal']} of {counts['marks']} last days equal the office's, {counts['renewals']} after a renewal; "
        f"{counts['weekend']} of the office's fall on a weekend"
    )
    return 0 if counts["marks"] and counts["equal"] == counts["marks"] else 1


if __name__ == "__main__":
    sys.exit(main())
