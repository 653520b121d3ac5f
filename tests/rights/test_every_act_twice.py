"""Every act is done twice, and again after its reversal. Expectations come from the manual, not from the rules' code.

A row reads `verb OFFICE details | committed, or the reason of the refusal | state afterwards`. A refusal must change
nothing. The right is `nova`, and the second deposit of a story has the id `deposit-2`.
"""

from collections import Counter
from dataclasses import dataclass
from datetime import date
from fractions import Fraction

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.rights.actions import Answer, HandOut, Holding, Import
from ipchain.rights.acts import ACTS
from ipchain.scenario.loader import parse
from ipchain.scenario.standalone_registers import StandaloneRegisters
from ipchain.simulator.runner import run
from tests.support.rights.rights_harness import filing

OFFICES = ("DE", "EM", "GB", "JP")
HEAD = """\
ipchain: 1
title: An act is repeated
calendar: 2026-03-10
offices: [DE, EM, GB, JP]
parties: [ann, bob, cy, lea, bank]
steps:
"""
FILING = "kind: trade-mark, owner: ann, words: NOVA, nice_classes: [9, 25]"
TO_GB = "to: [GB], route: direct"
QUARTER = "from: ann, to: bob, share: 25 %"
LICENCE = "from: ann, to: lea, territory: [EM, GB], royalty: {amount: 1000 USD, every: 1 year}"
PLEDGE = "from: ann, to: bank"
PAYMENT = "for: royalty, amount: 300 USD"
DEPOSIT = "by: ann, text: A drawing., to: [EM, GB, JP]"

APPLICATION = f"""
    register EM {FILING} | committed
    extend EM {TO_GB} | committed
"""
MARK = f"""{APPLICATION}
    jump 1 year | | status: EM registered, GB registered
"""

STORIES = {
    "register": f"""
        register EM {FILING} | committed | status: EM published; owners: ann 1
        refile EM | right-exists
        refile GB | right-exists
        surrender EM | committed | status: EM withdrawn
        refile EM | right-exists
    """,
    "register: under another name": f"""
        # Japan examines earlier marks, but an owner's own mark is no obstacle.
        register JP right: first, {FILING} | committed
        register JP right: second, {FILING} | committed
        surrender JP right: first | committed
        surrender JP right: second | committed
        register JP {FILING} | committed | status: JP registered; owners: ann 1
    """,
    "import": """
        import EM | committed | status: EM registered; expiry: EM 2030-05
        import EM | right-exists
        assign EM from: ann, to: bob | committed | owners: bob 1
        import EM | right-exists
        surrender EM | committed | status: EM surrendered
        import EM | right-exists
    """,
    "extend": f"""{MARK}
        extend EM {TO_GB} | already-extended
        surrender GB | committed | status: EM registered, GB surrendered
        extend EM {TO_GB} | committed | status: EM registered, GB published
        extend EM {TO_GB} | already-extended
        jump 1 year | | expiry: EM 2036-03, GB 2037-03
    """,
    "extend: Madrid": f"""{MARK}
        extend EM to: [JP], route: madrid | committed | expiry: EM 2036-03, GB 2036-03, JP 2037-03
        extend EM to: [JP], route: madrid | already-extended
        jump 2 years
        surrender JP | committed | status: EM registered, GB registered, JP surrendered
        extend EM to: [JP], route: madrid | committed | expiry: EM 2036-03, GB 2036-03, JP 2037-03
    """,
    "answer": f"""{APPLICATION}
        answer GB | committed | status: EM published, GB published
        answer GB | not-designated
        answer JP | not-designated
        surrender GB | committed | status: EM published, GB withdrawn
        answer GB | not-designated
        extend EM {TO_GB} | committed
        answer GB | committed | status: EM published, GB published
    """,
    "advertise": f"""{APPLICATION}
        advertise GB | committed | status: EM published, GB published
        jump 1 month
        advertise GB | nothing-to-advertise
        # A publication has no reversal. The nearest is to withdraw and file again.
        surrender GB | committed | status: EM published, GB withdrawn
        advertise GB | life-cycle
        extend EM {TO_GB} | committed | status: EM published, GB filed
        advertise GB | committed | status: EM published, GB published
    """,
    "grant": """
        register GB kind: patent, owner: ann | committed | status: GB examination
        jump 2 years
        grant GB | committed | status: GB in-force; expiry: GB 2046-03
        grant GB | nothing-to-decide
        grant DE | no-part-here
        challenge GB by: bob, ground: invalidity | committed
        grant GB | nothing-to-decide
        decide GB upheld: yes | committed | status: GB ceased
        grant GB | life-cycle
    """,
    "refuse": f"""{APPLICATION}
        refuse GB part_of: [25] | committed | classes: EM 9 25, GB 9
        refuse GB part_of: [25] | goods-outside-right
        refuse GB | committed | status: EM filed, GB refused
        refuse GB | life-cycle
        # There is no appeal. The nearest reversal is a new filing.
        extend EM {TO_GB} | committed | classes: EM 9 25, GB 9 25
        refuse GB | committed | status: EM filed, GB refused
        refuse EM | committed | status: EM refused, GB refused
    """,
    "assign": f"""{MARK}
        assign EM {QUARTER}, contract: x | committed | owners: ann 3/4, bob 1/4
        assign EM {QUARTER}, contract: x | already-recorded
        assign GB {QUARTER}, contract: x | committed | owners: ann 3/4, bob 1/4
        assign EM from: bob, to: ann, share: 25 %, consent: [ann] | committed | owners: ann 1
        assign EM {QUARTER}, contract: x | already-recorded
        assign GB {QUARTER}, contract: x | already-recorded
        assign EM {QUARTER}, contract: y | committed | owners: ann 3/4, bob 1/4
    """,
    "assign: without a name": f"""{MARK}
        assign EM from: ann, to: bob | committed | owners: bob 1
        assign EM from: ann, to: bob | not-owner
        assign EM from: bob, to: ann | committed | owners: ann 1
        assign EM from: ann, to: bob | committed | owners: bob 1
    """,
    "assign: one class": f"""{MARK}
        assign EM from: ann, to: bob, part_of: [25], contract: x | committed | divisions: nova/2 bob
        assign EM from: ann, to: bob, part_of: [25], contract: x | already-recorded
        assign GB from: ann, to: bob, part_of: [25], contract: x | committed | divisions: nova/2 bob
        assign EM from: bob, to: ann, part_of: [25] | committed | divisions: nova/2 ann
        assign EM from: ann, to: bob, part_of: [25], contract: x | already-recorded
        assign EM from: ann, to: bob, part_of: [25], contract: y | committed | divisions: nova/2 bob; owners: ann 1
    """,
    "assign: one territory": f"""{MARK}
        assign GB from: ann, to: bob, territory: [GB], contract: x | committed | divisions: nova/2 bob
        assign GB from: ann, to: bob, territory: [GB], contract: x | already-recorded
        assign GB from: bob, to: ann, territory: [GB] | committed | divisions: nova/2 ann
        assign GB from: ann, to: bob, territory: [GB], contract: x | already-recorded
        assign GB from: ann, to: bob, territory: [GB], contract: y | committed | divisions: nova/2 bob; owners: ann 1
    """,
    "assign: struck out": f"""{MARK}
        assign EM {QUARTER}, contract: x | committed
        assign GB {QUARTER}, contract: x | committed
        correct EM owner: ann, in_place_of: bob | committed | owners: ann 1
        assign EM {QUARTER}, contract: x | already-recorded
        assign EM {QUARTER}, contract: y | committed | owners: ann 3/4, bob 1/4
    """,
    "record": f"""{MARK}
        assign EM from: ann, to: bob | committed | unrecorded: GB
        record GB | committed | unrecorded: none; owners: bob 1
        record GB | nothing-to-record
        record EM | nothing-to-record
        assign EM from: bob, to: ann | committed | unrecorded: GB
        record GB | committed | unrecorded: none; owners: ann 1
    """,
    "record: change of name": f"""{MARK}
        record EM new_name: Anna | committed | names: EM Anna
        record EM new_name: Anna | name-unchanged
        record GB new_name: Anna | committed | names: EM Anna, GB Anna
        record EM new_name: ann | committed | names: EM ann, GB Anna
        record EM new_name: Anna | committed | names: EM Anna, GB Anna; owners: ann 1
    """,
    "correct": f"""{MARK}
        # A remark changes no data, so it has no reversal but another remark.
        correct EM grounds: misprint | committed | remarks: 1
        correct EM grounds: misprint | committed | remarks: 2
        correct EM grounds: no misprint | committed | remarks: 3
        correct EM grounds: misprint | committed | remarks: 4; owners: ann 1
    """,
    "correct: owner": f"""{MARK}
        correct EM owner: bob | committed | owners: bob 1
        correct EM owner: bob | owner-unchanged
        correct GB owner: bob | entry-of-another-office
        correct EM owner: ann | committed | owners: ann 1
        correct EM owner: bob | committed | owners: bob 1
    """,
    "correct: assignee": f"""{MARK}
        assign EM {QUARTER}, contract: x | committed
        correct EM owner: cy, in_place_of: bob | committed | owners: ann 3/4, cy 1/4
        correct EM owner: cy, in_place_of: bob | owner-not-entered
        assign EM {QUARTER}, contract: x | already-recorded
        correct EM owner: bob, in_place_of: cy | committed | owners: ann 3/4, bob 1/4
        correct EM owner: cy, in_place_of: bob | committed | owners: ann 3/4, cy 1/4
    """,
    "license": f"""{MARK}
        license EM {LICENCE}, contract: x | committed
        license EM {LICENCE}, contract: x | already-recorded
        license GB {LICENCE}, contract: x | committed
        jump 1 year | | licensees: EM lea, GB lea
        end-licence EM licensee: lea | committed | licensees: GB lea
        end-licence GB licensee: lea | committed | licensees: none
        jump 1 year | | royalties: 1000
        license EM {LICENCE}, contract: x | already-recorded
        license EM {LICENCE}, contract: y | committed
        jump 13 months | | licensees: EM lea; royalties: 2000
    """,
    "license: sub-licence": f"""{MARK}
        license GB from: ann, to: lea, territory: [GB], exclusive: yes, sublicence: yes | committed
        license GB from: lea, to: cy, territory: [GB], contract: x | committed | licensees: GB cy, GB lea
        license GB from: lea, to: cy, territory: [GB], contract: x | already-recorded
        end-licence GB licensee: lea | committed | licensees: none
        license GB from: ann, to: lea, territory: [GB], exclusive: yes, sublicence: yes | committed | licensees: GB lea
        license GB from: lea, to: cy, territory: [GB], contract: y | committed | licensees: GB cy, GB lea
    """,
    "end-licence": f"""{MARK}
        license EM {LICENCE} | committed
        license GB {LICENCE} | committed
        jump 1 year
        end-licence EM licensee: lea | committed | licensees: GB lea
        jump 1 year | | royalties: 1000
        end-licence EM licensee: lea | no-such-licence
        end-licence GB licensee: lea | committed | licensees: none; royalties: 1000
        license EM {LICENCE} | committed
        jump 1 year | | licensees: EM lea
        end-licence EM licensee: lea | committed | licensees: none
        jump 2 years | | royalties: 2000
    """,
    "pay": f"""{MARK}
        license EM {LICENCE} | committed
        license GB {LICENCE} | committed
        jump 13 months | | royalties: 1000
        pay EM {PAYMENT}, contract: x | committed | royalties: 700
        pay EM {PAYMENT}, contract: x | already-recorded
        pay GB {PAYMENT}, contract: x | already-recorded
        pay GB {PAYMENT} | committed | royalties: 400
        pay GB {PAYMENT} | committed | royalties: 100
        # There is no refund. The nearest reversal is a new debt.
        jump 1 year | | royalties: 1100
        pay EM {PAYMENT}, contract: x | already-recorded
        pay EM {PAYMENT}, contract: y | committed | royalties: 800
    """,
    "pay: annual fee": """
        register GB kind: patent, owner: ann, fees: played | committed
        grant GB | committed
        jump 4 years
        pay GB for: annual-fee | committed | status: GB in-force
        pay GB for: annual-fee | too-early
        jump 20 months | | status: GB ceased
        pay GB for: annual-fee | life-cycle
        restore GB | committed | status: GB in-force
        pay GB for: annual-fee | too-early
        jump 4 months
        pay GB for: annual-fee | committed | status: GB in-force
    """,
    "pay: renewal fee": f"""{MARK}
        jump 2036-01-15
        pay EM for: renewal-fee | committed | expiry: EM 2046-03, GB 2036-03
        pay EM for: renewal-fee | too-early
        renew EM | too-early
        jump 10 years
        pay EM for: renewal-fee | committed | expiry: EM 2056-03
    """,
    "renew": f"""{MARK}
        jump 2036-01-15
        renew EM | committed | expiry: EM 2046-03, GB 2036-03
        renew EM | too-early
        renew GB | committed | expiry: EM 2046-03, GB 2046-03
        # A renewal has no reversal. The nearest are a surrender and the end of the new term.
        surrender GB | committed
        jump 10 years
        renew GB | life-cycle
        renew EM | committed | expiry: EM 2056-03
    """,
    "renew: Madrid": f"""{MARK}
        extend EM to: [JP], route: madrid | committed
        jump 2036-01-15
        renew EM | committed | expiry: EM 2046-03, GB 2036-03, JP 2037-03
        jump 1 year
        renew EM | committed | expiry: EM 2046-03, JP 2047-03
        renew EM | too-early
        renew JP | renewed-centrally
    """,
    "restore": f"""{MARK}
        license EM from: ann, to: lea, territory: [EM] | committed
        jump 2036-11-03 | | status: EM expired, GB expired; licensees: none
        restore EM | committed | expiry: EM 2046-03; licensees: EM lea
        restore EM | nothing-to-restore
        restore GB | committed | expiry: EM 2046-03, GB 2046-03
        surrender GB | committed
        restore GB | nothing-to-restore
        jump 10 years | | status: EM expired, GB surrendered; licensees: none
        restore EM | committed | expiry: EM 2056-03; licensees: EM lea
    """,
    "surrender": f"""{MARK}
        license GB from: ann, to: lea, territory: [GB] | committed
        pledge GB {PLEDGE} | committed
        surrender GB part_of: [25], consent: [lea, bank] | committed | classes: EM 9 25, GB 9
        surrender GB part_of: [25], consent: [lea, bank] | goods-outside-right
        surrender GB consent: [lea, bank] | committed | status: EM registered, GB surrendered
        surrender GB | life-cycle
        # A surrender is final. The nearest reversal is a new filing, which is unencumbered.
        jump 1 month
        extend EM {TO_GB} | committed | licensees: none; interests: none
        surrender GB | committed | status: EM registered, GB withdrawn
        surrender EM | committed | status: EM surrendered, GB withdrawn
    """,
    "freeze": f"""{MARK}
        freeze EM by: bank | committed | frozen: EM
        freeze EM by: bank | already-frozen
        freeze GB by: bank | committed | frozen: EM, GB
        unfreeze EM | committed | frozen: GB
        freeze EM by: bank | committed | frozen: EM, GB
        assign EM from: ann, to: bob | frozen
    """,
    "unfreeze": f"""{MARK}
        freeze EM by: bank | committed
        freeze EM by: cy | committed
        unfreeze EM by: bank | committed | frozen: EM
        unfreeze EM by: bank | no-such-order
        unfreeze GB by: bank | not-frozen
        freeze EM by: bank | committed
        unfreeze EM by: bank | committed | frozen: EM
        unfreeze EM | committed | frozen: none
        unfreeze EM | not-frozen
    """,
    "pledge": f"""{MARK}
        pledge EM {PLEDGE}, contract: x | committed | interests: EM bank
        pledge EM {PLEDGE}, contract: x | already-recorded
        pledge EM {PLEDGE} | already-entered
        discharge EM by: bank | committed | interests: none
        pledge EM {PLEDGE}, contract: x | already-recorded
        pledge GB {PLEDGE}, contract: x | contract-ended
        pledge EM {PLEDGE}, contract: y | committed | interests: EM bank
        pledge GB {PLEDGE}, contract: y | committed | interests: EM bank, GB bank
    """,
    "seize": f"""{MARK}
        seize EM by: bank | committed | interests: EM bank
        seize EM by: bank | already-entered
        seize GB by: bank | committed | interests: EM bank, GB bank
        discharge EM by: bank | committed | interests: GB bank
        seize EM by: bank | committed | interests: EM bank, GB bank
        assign EM from: ann, to: bob | seized
    """,
    "seize: after a new filing": f"""{MARK}
        seize GB by: bank | committed
        challenge GB by: bob, ground: invalidity | committed
        decide GB upheld: yes | committed
        seize GB by: bank | life-cycle
        extend EM {TO_GB} | committed | interests: none
        seize GB by: bank | committed | interests: GB bank
    """,
    "insolvency": f"""{MARK}
        insolvency EM of: ann, administrator: cy | committed | interests: EM cy
        insolvency EM of: ann, administrator: cy | already-entered
        insolvency GB of: ann, administrator: cy | committed | interests: EM cy, GB cy
        discharge EM by: cy | committed | interests: GB cy
        insolvency EM of: ann, administrator: cy | committed | interests: EM cy, GB cy
        assign EM from: ann, to: bob | insolvent
    """,
    "discharge": f"""{MARK}
        pledge EM {PLEDGE}, contract: x | committed
        pledge GB {PLEDGE}, contract: x | committed
        discharge EM by: bank | committed | interests: GB bank
        discharge EM by: bank | no-such-interest
        discharge GB by: bank | committed | interests: none
        pledge EM {PLEDGE} | committed | interests: EM bank
        discharge EM by: bank, contract: x | no-such-interest
        discharge EM by: bank | committed | interests: none
    """,
    "oppose": f"""{APPLICATION}
        oppose EM by: bob | committed | status: EM opposed, GB published
        oppose EM by: bob | already-challenged
        oppose GB by: bob | committed | status: EM opposed, GB opposed
        decide EM upheld: no | committed | status: EM published, GB opposed
        oppose EM by: bob | committed | challenges: EM bob, GB bob
        jump 1 year
        decide EM upheld: no | committed | status: EM registered, GB opposed
        oppose EM by: bob | window-closed
    """,
    "challenge": f"""{MARK}
        challenge EM by: bob, ground: invalidity | committed | challenges: EM bob
        challenge EM by: bob, ground: invalidity | already-challenged
        challenge GB by: bob, ground: invalidity | committed | challenges: EM bob, GB bob
        decide EM upheld: no | committed | challenges: GB bob
        # The ledger does not know the cause of action, so res judicata is for the office to decide.
        challenge EM by: bob, ground: invalidity | committed | challenges: EM bob, GB bob
    """,
    "challenge: after a new filing": f"""{APPLICATION}
        challenge GB by: bob, ground: opposition | committed
        challenge GB by: bob, ground: opposition | already-challenged
        surrender GB | committed | challenges: none
        extend EM {TO_GB} | committed | status: EM published, GB published; challenges: none
        challenge GB by: bob, ground: opposition | committed | challenges: GB bob
        decide GB upheld: no | committed | challenges: none
    """,
    "decide": f"""{MARK}
        challenge GB by: bob, ground: invalidity | committed
        decide GB upheld: yes | committed | status: EM registered, GB cancelled
        decide GB upheld: yes | life-cycle
        decide EM upheld: yes | nothing-to-decide
        # There is no appeal. The nearest reversal is a new filing.
        extend EM {TO_GB} | committed
        jump 1 year | | classes: EM 9 25, GB 9 25
        decide GB upheld: yes, challenge: challenge-1 | challenge-unknown
        challenge GB by: bob, ground: invalidity | committed
        decide GB upheld: yes | committed | status: EM registered, GB cancelled
    """,
    "decide: title": f"""{MARK}
        challenge EM by: bob, ground: title | committed
        decide EM upheld: yes, challenge: challenge-1 | committed | owners: bob 1
        decide EM upheld: yes, challenge: challenge-1 | challenge-unknown
        assign EM from: bob, to: ann | committed | owners: ann 1
        decide EM upheld: yes, challenge: challenge-1 | challenge-unknown
    """,
    "decide: one class": f"""{MARK}
        challenge GB by: bob, ground: invalidity, part_of: [25] | committed
        decide GB upheld: yes | committed | classes: EM 9 25, GB 9
        decide GB upheld: yes | nothing-to-decide
        surrender GB | committed
        extend EM {TO_GB} | committed
        jump 1 year | | classes: EM 9 25, GB 9 25
        challenge GB by: bob, ground: invalidity, part_of: [25] | committed
        decide GB upheld: yes | committed | classes: EM 9 25, GB 9
    """,
    "decide: opposition": f"""{APPLICATION}
        oppose GB by: bob, part_of: [25] | committed
        decide GB upheld: yes, challenge: oppose-1 | committed | classes: EM 9 25, GB 9
        decide GB upheld: yes, challenge: oppose-1 | challenge-unknown
        oppose GB by: bob | committed
        decide GB upheld: yes, challenge: oppose-1 | challenge-unknown
    """,
    "use": f"""{MARK}
        use EM | committed | uses: EM 2027
        use EM | committed | uses: EM 2027, EM 2027
        use GB | committed | uses: EM 2027, EM 2027, GB 2027
        # Use has no reversal. The nearest is five years without it.
        jump 6 years
        use EM | committed
        jump 1 year
        challenge EM by: bob, ground: non-use | committed
        decide EM upheld: yes | use-on-record
        challenge GB by: bob, ground: non-use | committed
        decide GB upheld: yes | committed | status: EM registered, GB cancelled
        use GB | life-cycle
    """,
    "hand-over": f"""{MARK}
        certify EM goods: batch, from: ann, to: bob | committed | goods: bob
        certify EM goods: batch, from: ann, to: bob | not-holder
        certify GB goods: batch, from: ann, to: bob | not-holder
        certify EM goods: batch, from: bob, to: ann | committed | goods: ann
        certify EM goods: batch, from: ann, to: bob | committed | goods: bob; owners: ann 1
    """,
    "deposit": f"""{MARK}
        deposit EM {DEPOSIT} | committed | deposits: EM 2027
        jump 1 year
        deposit EM {DEPOSIT} | committed | deposits: EM 2027, EM 2028
        deposit GB {DEPOSIT} | committed | deposits: EM 2027, EM 2028, GB 2028
        erase EM contents_of: deposit-1 | committed | deposits: EM 2028, GB 2028
        deposit EM {DEPOSIT} | committed | deposits: EM 2028, EM 2028, GB 2028
    """,
    "hand-out": f"""{MARK}
        deposit EM by: ann, text: A drawing., code: sesame | committed | holders: EM
        hand-out EM | committed | holders: EM, GB
        hand-out EM | committed | holders: EM, GB
        hand-out GB | not-depositor
        erase EM contents_of: deposit-1 | committed | deposits: none
        hand-out EM | erased
    """,
    "publish": f"""{MARK}
        deposit EM {DEPOSIT} | committed
        publish EM contents_of: deposit-1, by: ann | committed | published: 2027
        jump 1 year
        publish EM contents_of: deposit-1, by: ann | committed | published: 2027
        publish GB contents_of: deposit-1, by: ann | not-depositor
        # A publication has no reversal. The nearest is erasure.
        erase EM contents_of: deposit-1 | committed | deposits: none
        publish EM contents_of: deposit-1, by: ann | erased
    """,
    "erase": f"""{MARK}
        deposit EM {DEPOSIT} | committed
        erase EM contents_of: deposit-1 | committed | deposits: none
        erase EM contents_of: deposit-1 | erased
        erase GB contents_of: deposit-1 | erased
        # An erasure has no reversal. The nearest is a new deposit.
        deposit EM {DEPOSIT} | committed | deposits: EM 2027
        erase EM contents_of: deposit-1 | erased
        erase EM contents_of: deposit-2 | committed | deposits: none
    """,
    "death": """
        register DE kind: work, owner: ann | committed
        death DE | committed | expiry: DE 2096-12
        jump 1 year
        death DE | no-term-to-start
        # A death has no reversal, and a remark does not reopen the term.
        correct DE grounds: the author lives | committed | expiry: DE 2096-12
        death DE | no-term-to-start
    """,
}

FILED_ON = date(2020, 5, 4).toordinal()
HOLDING = Holding("nova", "trade-mark", "100", "registered", ("ann",), "NOVA", (9,), FILED_ON, 0, FILED_ON, 0, (), ())
REQUESTS_WITHOUT_STEP = {
    "answer": Answer("nova", accept=True, reason=""),
    "hand-out": HandOut("nova", "EM", "deposit-1", ("GB",)),
    "import": Import((HOLDING,)),
    "refile": filing("nova", "ann"),  # the loader rejects a second `register` of one name
}
STEP_OUTCOMES = {"extend": "accepted", "oppose": "pending", "challenge": "pending", "certify": "issued"}


@dataclass(frozen=True)
class Row:
    id: str
    verb: str
    office: str
    details: str
    outcome: str
    state: dict[str, str]

    def format_step(self):
        if self.verb == "jump":
            return f"  - {{id: {self.id}, jump: {self.details}}}\n"
        names_subject = self.details.startswith(("right:", "contents_of:"))
        right = "" if names_subject else "right: nova, "
        return f"  - {{id: {self.id}, {self.verb}: {{{right}at_office: {self.office}, {self.details}}}}}\n"

    def format_expectation(self):
        if self.outcome == "committed":
            outcome = STEP_OUTCOMES.get(self.verb, "committed")
        else:
            outcome = f"refused, because: {self.outcome}"
        return f"  - {{id: after-{self.id}, outcome: {{step: {self.id}, is: {outcome}}}}}\n"


def parse_rows(story):
    rows = []
    counts = Counter()
    for line in map(str.strip, story.splitlines()):
        if not line or line.startswith("#"):
            continue
        request, outcome, state, *_ = map(str.strip, f"{line}||".split("|"))
        verb, _, details = request.partition(" ")
        office = ""
        if verb != "jump":
            office, _, details = details.partition(" ")
        counts[verb] += 1
        expected_state = dict(fact.split(": ") for fact in state.split("; ") if fact)
        rows.append(Row(f"{verb}-{counts[verb]}", verb, office, details, outcome, expected_state))
    return rows


def load(rows, tail=""):
    steps = "".join(row.format_step() for row in rows if row.verb not in REQUESTS_WITHOUT_STEP)
    if rows[0].verb == "import":
        # Only declares the name to the loader: no row executes this step.
        steps = f"  - register: {{right: nova, at_office: EM, {FILING}}}\n{steps}"
    scenario, problems = parse(HEAD + steps + tail, "story")
    assert scenario is not None, problems
    return scenario


def describe_state(registers, today):
    """Describe `nova` in the words of the table."""
    view = registers.build_view("nova", today)
    if view is None:
        return {}
    right = registers.right("nova")
    live_offices = [part.office for part in right.list_live_parts(today)]
    extracts = [extract for extract in registers.build_extracts(live_offices, today) if extract.right == "nova"]
    accounts = [account for office in OFFICES for account in registers.list_accounts("nova", office, today)]
    royalties = [amount for account in accounts if account.duty == "royalty" for _, amount in account.owed]
    divisions = [registers.build_view(name, today) for name in registers.list_right_ids() if "/" in name]
    deposits = [deposit for deposit in view.deposits if not deposit.is_erased(today)]
    pending = [challenge for challenge in view.challenges if challenge.result == "pending"]
    state = {
        "status": [f"{office} {status}" for office, status in view.statuses],
        "expiry": [f"{extract.office} {extract.last_day:%Y-%m}" for extract in extracts if extract.last_day],
        "classes": [" ".join(map(str, (office, *classes))) for office, classes in view.classes],
        "owners": [f"{party} {Fraction(*share)}" for party, *share in view.owners],
        "divisions": [f"{division.right} {party}" for division in divisions for party, *_ in division.owners],
        "unrecorded": right.unrecorded_at,
        "names": [f"{office} {name}" for office, _, name in view.changed_names],
        "remarks": [str(len(right.corrections))],
        "licensees": [f"{licence.office} {licence.licensee}" for licence in view.licences if licence.in_force],
        "royalties": [str(sum(royalties))],
        "interests": [f"{interest.office} {interest.holder}" for interest, _ in view.interests],
        "frozen": view.frozen_at,
        "challenges": [f"{challenge.office} {challenge.by}" for challenge in pending],
        "uses": [f"{use.office} {use.day.year}" for use in view.uses],
        "goods": [batch.holder for batch in right.goods[-1:]],
        "deposits": [f"{deposit.office} {deposit.day.year}" for deposit in deposits],
        "holders": [office for deposit in deposits for office in deposit.holders],
        "published": [str(deposit.published_on.year) for deposit in deposits if deposit.published_on],
    }
    return {key: ", ".join(sorted(values)) or "none" for key, values in state.items()}


class Story(StandaloneRegisters):
    """Executes the rows on bare registers, and collects every difference from the table."""

    def __init__(self, rows):
        scenario = load(rows)
        has_own_answers = any(row.verb == "answer" for row in rows)
        super().__init__(scenario, () if has_own_answers else OFFICES)
        self.steps = {step.id: step for step in scenario.steps}
        self.mismatches = []

        state = {}
        for row in rows:
            is_refusal = row.outcome not in {"committed", ""}
            expected = {**(state if is_refusal else row.state), "outcome": row.outcome}
            outcome = self.execute_row(row)
            state = {**describe_state(self.registers, self.today), "outcome": outcome}
            for key, value in expected.items():
                if state.get(key) != value:
                    self.mismatches.append(f"{row.id}: {key} is {state.get(key)}, expected {value}")

    def execute_row(self, row):
        index = len(self.executed_entries)
        if row.verb in REQUESTS_WITHOUT_STEP:
            self.execute(row.office, row.id, REQUESTS_WITHOUT_STEP[row.verb])
        else:
            self.execute_step(self.steps[row.id])
        if row.verb == "jump":
            return ""
        _, receipt = self.executed_entries[index]
        return receipt.reason or "committed"


def test_every_act_has_a_story():
    assert {name.partition(":")[0] for name in STORIES} == set(ACTS)
    assert {"record: change of name", "correct: owner"} <= set(STORIES)


@pytest.mark.sampled(7)
@pytest.mark.parametrize("name", STORIES)
def test_an_act_is_done_twice_and_again_after_its_reversal(name):
    story = Story(parse_rows(STORIES[name]))
    assert not story.mismatches, "\n".join(story.mismatches)
    verbs = Counter(receipt.verb for _, receipt in story.executed_entries)
    assert verbs[name.partition(":")[0]] >= 3


@pytest.mark.slow
@pytest.mark.sampled_in_ci(13)
@pytest.mark.parametrize("name", [name for name in STORIES if name not in {"register", *REQUESTS_WITHOUT_STEP}])
def test_a_whole_run_has_the_same_outcomes_and_breaks_no_invariant(name):
    rows = parse_rows(STORIES[name])
    expectations = "".join(row.format_expectation() for row in rows if row.outcome)
    scenario = load(rows, f"expect:\n{expectations}")
    verdicts = {verdict.id: verdict for verdict in run(scenario, measured=False).verdicts}
    violations = [verdict for verdict in verdicts.values() if verdict.finding is Finding.DOES_NOT_HOLD]
    assert not violations, "\n".join(f"{verdict.id}: {verdict.observed}" for verdict in violations)
    for check in ("one-owner", "register-rules", *(expectation.id for expectation in scenario.expect)):
        assert verdicts[check].finding is Finding.HOLDS, check
