"""Compares a rendered message diagram with the raw trace. It shares only the labels of messages with the drawing.

It reads the panel as a person does: lanes by their labels, arrows by where they begin and end. Render the panel in
English with a plain `Localizer`, so that lanes are labelled with office codes.
"""

import re
from collections import Counter, defaultdict
from dataclasses import dataclass
from xml.etree import ElementTree as ET

SVG = "{http://www.w3.org/2000/svg}"
NUMBER = r"-?\d+(?:\.\d+)?"
SEGMENT = re.compile(rf"M({NUMBER}) ?({NUMBER})l({NUMBER}) ?({NUMBER})")
UNITS_US = {"us": 1, "ms": 10**3, "s": 10**6, "min": 60 * 10**6, "h": 3600 * 10**6, "day": 86400 * 10**6}
AMOUNT = re.compile(r"([\d,]+)(?:\.(\d+))?\s(us|ms|s|min|h|day)")
PHASE_BY_KIND = {"PrePrepare": "pre-prepare", "Commit": "commit"}
ELECTION_KINDS = {"ViewChange", "NewView", "PreVote", "PreVoteReply", "RequestVote", "RequestVoteReply", "Timeout"}
OTHERS = "others"


@dataclass
class Copy:
    sent_us: int
    sender: str
    receiver: str
    kind: str
    arrival_us: int
    choice: str | None
    is_lost: bool


class TraceFacts:
    """The events of a run by their kind, and each copy of each message."""

    def __init__(self, result):
        self.offices = [office.code for office in result.scenario.offices]
        self.end_us = result.ended_at_us
        self.clock = result.scenario.clock
        self.events = defaultdict(list)
        self.copies = []
        choices = {}
        underway = defaultdict(list)
        for now, event in result.trace:
            name = type(event).__name__
            self.events[name].append((now, event))
            if name == "VoteCast":
                choices[event.office, event.phase] = event.choice
            elif name == "Sent":
                choice = choices.get((event.sender, PHASE_BY_KIND.get(event.kind, event.kind.lower())))
                for receiver, arrival_us in zip(event.receivers, event.arrivals, strict=True):
                    copy = Copy(now, event.sender, receiver, event.kind, arrival_us, choice, arrival_us < 0)
                    self.copies.append(copy)
                    underway[event.sender, receiver, event.kind].append(copy)
            elif name == "Lost":
                candidates = [copy for copy in underway[event.sender, event.receiver, event.kind] if not copy.is_lost]
                if event.why == "partition":
                    candidates = [copy for copy in candidates if copy.arrival_us >= now] or candidates
                else:
                    candidates = [copy for copy in candidates if copy.arrival_us <= now] or candidates
                min(candidates, key=lambda copy: abs(copy.arrival_us - now)).is_lost = True

    def list_sent(self, since_us, until_us):
        return [copy for copy in self.copies if since_us <= copy.sent_us <= until_us]

    def is_out_of_service(self, office, at_us):
        def find_last(*names):
            times = (now for name in names for now, event in self.events[name] if event.office == office)
            return max((now for now in times if now <= at_us), default=-1)

        stopped_us = find_last("OfficeStopped", "OfficeHalted", "OfficePaused")
        return stopped_us >= max(0, find_last("OfficeStarted", "OfficeResumed"))


def find_disagreements(facts, diagram, panel):
    """List what the panel shows and the trace does not. `diagram` only says what it is about, and for which period."""
    figure = ET.fromstring(str(panel))
    svg = figure.find(f".//{SVG}svg")
    if svg is None:
        return []
    return list(_Comparison(facts, diagram, figure, svg).iter_disagreements())


def is_rounded_from(label, exact_us):
    """Whether a label such as `4.38 s` or `2 min 5 s` is this duration, to the precision that it shows."""
    total_us = precision_us = 0
    for whole, decimals, unit in AMOUNT.findall(label):
        total_us += float(f"{whole.replace(',', '')}.{decimals or 0}") * UNITS_US[unit]
        precision_us = UNITS_US[unit] / 10 ** len(decimals)
        if unit in {"us", "ms"} and len(whole) == 3:
            precision_us *= 10  # a caption has two significant digits
    return abs(total_us - exact_us) <= precision_us * (0.501 if exact_us < UNITS_US["min"] else 1)


class _Comparison:
    def __init__(self, facts, diagram, figure, svg):
        self.facts = facts
        self.diagram = diagram
        self.title, self.caption, self.count = (part.text for part in figure.find("figcaption"))
        *self.columns, self.results = svg.findall(f"{SVG}g")
        labels = [text for text in svg.findall(f"{SVG}text") if text.get("x") == "10" and "name" in text.get("class")]
        self.lane_by_y = {float(text.get("y")) - 4: text.text.split()[-1] for text in labels}
        self.others = [office for office in facts.offices if office not in self.lane_by_y.values()]
        self.others_label = next((text.text for text in labels if text.text.endswith(OTHERS)), "0 others")
        self.block = None if diagram.subject == "election" else self._find_block()

    def iter_disagreements(self):
        if self.others_label != f"{len(self.others)} others":
            yield f"lanes: {self.others_label}, but {self.others}"
        drawn = Counter()
        for column in self.columns:
            yield from self._check_column(column, drawn)
        yield from self._check_completeness(drawn)
        yield from self._check_results()

    def _measure(self, at_us):
        return self.facts.clock.measure(self.diagram.origin_us, at_us)

    def _get_lane(self, office):
        return OTHERS if office in self.others else office

    def _find_block(self):
        """Find the block that the drawing names, if it holds the entry of the request."""
        diagram, events = self.diagram, self.facts.events
        references = {
            event.request
            for _, event in events["Requested"]
            if (event.office, event.due, event.step) == (diagram.office, diagram.origin_us, bool(diagram.step))
            and diagram.step in {"", event.request}
        }
        assert references, "no such request"
        entries = {
            event.entry
            for _, event in events["EntryExecuted"]
            if event.signer == diagram.office and event.reference in references
        }
        heading = self.results[0].text
        blocks = [
            event
            for _, event in events["BlockCommitted"]
            if heading == f"Block {event.height}" and entries.intersection(event.entries)
        ]
        return next((block for block in blocks if block.office == diagram.office), blocks[0] if blocks else None)

    def _read_routes(self, column, *classes):
        paths = "".join(path.get("d") for path in column.findall(f"{SVG}path") if path.get("class") in classes)
        ends = ((float(y), float(y) + float(rise)) for _, y, _, rise in SEGMENT.findall(paths))
        return {(self.lane_by_y[start], self.lane_by_y[end]) for start, end in ends}

    def _list_routes(self, copies):
        return {(self._get_lane(copy.sender), self._get_lane(copy.receiver)) for copy in copies}

    def _check_column(self, column, drawn):
        name, amount, time = (text.text for text in column.findall(f"{SVG}text"))
        kind = name.split()[0]
        first_us, last_us = map(int, column.get("data-sent-us").split())
        *lost_counts, sent = (int(digits.replace(",", "")) for digits in re.findall(r"\d[\d,]*", amount))
        lost = sum(lost_counts)
        drawn[name, False] += sent - lost
        drawn[name, True] += lost

        copies = [copy for copy in self.facts.list_sent(first_us, last_us) if copy.kind == kind]
        if name.endswith(" nil"):
            copies = [copy for copy in copies if copy.choice == "nil"]
        elif self._is_vote_for_block(kind):
            copies = [copy for copy in copies if copy.choice == self.block.batch]
        if kind == "Relay":
            copies = [copy for copy in copies if copy.sender == self.diagram.office]

        if not {first_us, last_us} <= {copy.sent_us for copy in copies}:
            yield f"time: no {name} was sent at {first_us} or at {last_us}"
        for label, at_us in zip(time.split(" to "), (first_us, last_us), strict=False):
            if not is_rounded_from(label, self._measure(at_us)):
                yield f"time: {name} is labelled {time}"

        lost_routes = self._read_routes(column, "seq-lost")
        delivered_routes = self._read_routes(column, "seq-sent", "seq-altered")
        for label, routes, count, real_copies in (
            ("loss", lost_routes, lost, [copy for copy in copies if copy.is_lost]),
            ("arrow", delivered_routes, sent - lost, [copy for copy in copies if not copy.is_lost]),
        ):
            real_routes = self._list_routes(real_copies)
            if not routes <= real_routes:
                yield f"{label}: no {name} for {sorted(routes - real_routes)}"
            on_routes = [copy for copy in real_copies if self._list_routes([copy]) <= routes]
            if not len(routes) <= count <= len(on_routes):
                yield f"count: {name} says {amount}, with {len(routes)} lines for {len(on_routes)} messages"
        if bool(lost_routes) != any(path.get("class") == "seq-cross" for path in column):
            yield f"loss: the crosses of {name} do not match its lines"

        deviations = {(event.office, event.kind) for _, event in self.facts.events["Lied"]}
        for sender, _ in self._read_routes(column, "seq-altered"):
            if sender != OTHERS and (sender, kind) not in deviations:
                yield f"arrow: {sender} altered no {name}"

    def _is_vote_for_block(self, kind):
        is_vote = kind in {"PrePrepare", "Prepare", "Commit", "Proposal", "Prevote", "Precommit"}
        return is_vote and self.block is not None and self.title.startswith("Messages of")

    def _check_completeness(self, drawn):
        """Check the totals, and that no election message and no honest vote for the block is missing."""
        copies = self.facts.list_sent(self.diagram.since_us, self.diagram.until_us)
        if not self.count.replace(",", "").startswith(f"{drawn.total()} of the {len(copies)} message"):
            yield f"count: {self.count}, but {drawn.total()} of {len(copies)}"

        if len(self.columns) >= 10:
            return  # kinds beyond the tenth column are left out
        copies = [copy for copy in copies if copy.is_lost or copy.arrival_us <= self.facts.end_us]
        real = Counter((copy.kind, copy.is_lost) for copy in copies if copy.kind in ELECTION_KINDS)
        if real != Counter({key: count for key, count in drawn.items() if key[0] in ELECTION_KINDS}):
            yield f"count: the election messages are {dict(real)}, but {dict(drawn)} are drawn"

        byzantine = {event.office for _, event in self.facts.events["Lied"]}
        for kind in {copy.kind for copy in copies if self._is_vote_for_block(copy.kind)}:
            voters = {
                vote.office
                for now, vote in self.facts.events["VoteCast"]
                if self.diagram.since_us <= now <= self.diagram.until_us
                and (vote.phase, vote.choice) == (PHASE_BY_KIND.get(kind, kind.lower()), self.block.batch)
            }
            votes = [copy for copy in copies if (copy.kind, copy.choice) == (kind, self.block.batch)]
            expected = self._list_routes(copy for copy in votes if copy.sender in voters - byzantine)
            for column in self.columns:
                if column[0].text == kind:
                    expected -= self._read_routes(column, "seq-sent", "seq-altered", "seq-lost")
            if expected:
                yield f"arrow: {kind} is missing for {sorted(expected)}"

    def _find_result_times(self):
        """Find when each office committed the block, or entered the round."""
        diagram, events = self.diagram, self.facts.events
        if diagram.subject == "election":
            rounds = {(now, event.office): event.round for now, event in events["LeaderChosen"]}
            won_round = rounds[diagram.at_us, diagram.office]
            records = [
                (now, event)
                for now, event in events["RoundEntered"]
                if event.round == won_round and now >= diagram.origin_us
            ]
        else:
            records = [
                record for record in events["BlockCommitted"] if self.block and record[1].block == self.block.block
            ]
        return {event.office: now for now, event in reversed(records)}

    def _check_results(self):
        diagram = self.diagram
        times = self._find_result_times()
        if self.results[0].text.startswith("Block") and self.block is None:
            yield f"commit: {self.results[0].text} does not hold the request"

        for text in self.results.findall(f"{SVG}text"):
            lane = self.lane_by_y.get(float(text.get("y")) - 4)
            if lane is None:
                continue
            offices = self.others if lane == OTHERS else [lane]
            reached = [times[office] for office in offices if office in times]
            if text.text in {"down", "paused"}:
                is_true = self.facts.is_out_of_service(lane, diagram.until_us)
            elif text.text == "other block":
                commits = (event for _, event in self.facts.events["BlockCommitted"] if event.office == lane)
                is_true = not reached and any(event.height == self.block.height for event in commits)
            elif text.text == "\N{EN DASH}":
                is_true = not reached
            elif " of " in text.text:
                is_true = text.text == f"{len(reached)} of {len(offices)}"
            else:
                is_true = len(reached) == len(offices) and is_rounded_from(text.text, self._measure(max(reached)))
            if not is_true:
                yield f"commit: {lane} is labelled {text.text}, but {reached} from {diagram.origin_us}"

        stated = re.search(r"(?:Committed after|leads) (.*?)(?:;| after|\.(?: |$))", self.caption)
        end_us = diagram.at_us if diagram.subject == "election" else times.get(diagram.office)
        if stated and end_us is not None and not is_rounded_from(stated[1], self._measure(end_us)):
            yield f"caption: {self.caption}, but it took {self._measure(end_us)}"
