"""Turns the brief answer to a question into a sentence that names its subject.

    Is AURORA in force at JPO?  +  "yes, until 2036"  ->  "Yes: AURORA is in force in Japan until 2036"

A `QuestionReply` has the brief form, which suits a table or a headline. This module only rewords it, by the keys of
its templates, and decides nothing in law. The catalogue section `ask` has the longer templates:

- `full-KEY` restates the clause `KEY` with the names from the question;
- `would-KEY` does the same for a counterfactual;
- `frame-QUESTION` makes a sentence of an answer that is only a value, such as a duration.

`full` and `would` are called moods. A clause without a longer template stays as it is. A statement names the country
whose law decides, not its office.
"""

from collections.abc import Iterator
from typing import Final, Literal, cast

from ipchain.report.answers.model import QuestionReply
from ipchain.sentences.catalogue import ENGLISH, find_template
from ipchain.sentences.clauses import join_clauses, question_clause
from ipchain.sentences.sentence import PLACEHOLDER, Section, Sentence, iter_clauses

_Mood = Literal["full", "would"]

_QUALIFIERS: Final = frozenset(
    {"clauses", "unverified", "marked", "if-duties-done", "fees-count-as-paid", "only-classes", "at-the-latest"}
)
"""Clauses that wrap an inner answer and add to it. The inner answer decides between Yes and No."""
_SCOPES: Final = frozenset(
    {"at-what", "at-what-all", "at-offices", "for-classes", "for-scopes", "as-regional-right", "nowhere-for"}
)
"""Clauses whose inner answer holds for only some offices or classes."""
_ON_SOME_PLACES: Final = ("full-where-", "full-at-", "for-scopes", "legal-owner-in")
"""The key prefixes of statements that hold in some jurisdictions only."""
_INNER_ARGUMENTS: Final = ("what", "clause", "clauses")
"""The arguments in which a qualifier or a scope holds its inner clauses."""
_BARE_VALUES: Final = frozenset({"duration", "nothing", "no-reader", "no-reader-at-all"})
"""Answers that are only a value. A template `frame-QUESTION` makes a sentence of them."""
_VERDICT_KEYS: Final = {"yes": "yes", "no": "no", "not-yet": "verdict-not-yet"}


def state_question(reply: QuestionReply) -> Sentence:
    """Word the question. One about the law at an office names that office's country."""
    question = reply.question
    if not question.arguments.get("is_territorial"):
        return question
    key = f"full-{question.key}" if f"full-{question.key}" in question_clause else question.key
    return question_clause(key, **{**question.arguments, "where": _describe_place(reply)})


def state_answer(reply: QuestionReply) -> Sentence:
    """Word the answer as a sentence. It begins with Yes, No or Not yet if its first clause has a `yes_or_no`."""
    restater = _Restater(reply, "full")
    statement = restater.restate(reply.answer)

    first = next(_list_parts(reply.answer, _QUALIFIERS))
    verdict = first.arguments.get("yes_or_no")
    if verdict is None or not restater.can_restate(first):
        return statement
    return question_clause("verdict", verdict=question_clause(_VERDICT_KEYS[str(verdict)]), what=statement)


def state_unknown() -> Sentence:
    """Word the answer that the run cannot tell, without a reason."""
    return question_clause("unknown", is_unknown=True)


def state_without_question(reply: QuestionReply) -> Sentence | None:
    """Word the answer so that it can stand without its question, leaving out the opening Yes or No.

    Return None if that wording would not name the subject of the question.
    """
    statement = state_answer(reply)
    if "verdict" in statement.arguments:
        return cast("Sentence", statement.arguments["what"])
    if next(_list_parts(reply.answer, _QUALIFIERS)).arguments.get("yes_or_no"):
        return None
    is_restated = any(clause.key.startswith(("full-", "frame-")) for clause in iter_clauses(statement))
    return statement if is_restated else None


def split_by_place(statement: Sentence) -> tuple[Sentence, ...]:
    """Split a statement into one clause for each group of jurisdictions. Empty if it does not differ between them."""
    arguments = statement.arguments
    if statement.key in {"verdict", "marked", "nowhere-for"}:
        parts = split_by_place(cast("Sentence", arguments["what"]))
        wrapped = tuple(Section(statement.section)(statement.key, **{**arguments, "what": part}) for part in parts)
        # Repeat the mark for assumed law on every clause. Keep any other wrapper, such as Yes, on the first only.
        return wrapped if statement.key == "marked" else (*wrapped[:1], *parts[1:])

    parts = list_joined_clauses(statement)
    return parts if sum(part.key.startswith(_ON_SOME_PLACES) for part in parts) > 1 else ()


def list_joined_clauses(statement: Sentence) -> tuple[Sentence, ...]:
    """List the clauses that semicolons join, at any depth."""
    arguments = statement.arguments
    if statement.key in {"full-owner-apart", "full-register-apart"}:
        record = question_clause(
            "owner-on-ledger" if statement.key == "full-owner-apart" else "owner-in-register", **arguments
        )
        return record, *list_joined_clauses(cast("Sentence", arguments["in_law"]))
    if statement.key not in {"clauses", "at-what-all"}:
        return (statement,)
    clauses = cast("tuple[Sentence, ...]", arguments["clauses"])
    return tuple(part for clause in clauses for part in list_joined_clauses(clause))


def state_counterfactual(reply: QuestionReply) -> Sentence | None:
    """Word the answer of a changed scenario with "would". Return None if a clause of it has no such form."""
    if f"would-frame-{reply.question.key}" in question_clause:
        statement = _Restater(reply, "full", frame_prefix="would-frame").restate(reply.answer)
        if any(clause.key.startswith("would-frame") for clause in iter_clauses(statement)):
            return statement

    restater = _Restater(reply, "would")
    if all(map(restater.can_restate, _list_parts(reply.answer, _QUALIFIERS | _SCOPES))):
        return restater.restate(reply.answer)
    return None


def _list_parts(clause: Sentence, wrappers: frozenset[str]) -> Iterator[Sentence]:
    """Yield the clauses inside these wrappers, at any depth."""
    if clause.key not in wrappers:
        yield clause
        return
    inner = next(clause.arguments[name] for name in _INNER_ARGUMENTS if name in clause.arguments)
    for part in inner if isinstance(inner, tuple) else (inner,):
        if isinstance(part, Sentence):
            yield from _list_parts(part, wrappers)


def _describe_place(reply: QuestionReply) -> Sentence | str:
    """Say in which country a territorial question is asked. Empty if it names no office."""
    arguments = reply.question.arguments
    where = arguments.get("where")
    office = where.arguments["office"] if isinstance(where, Sentence) else arguments.get("office")
    if not isinstance(office, Sentence):
        return ""
    # If a national right and a regional one are told apart, only the office says which is meant.
    _, *later_parts = _list_parts(reply.answer, _QUALIFIERS)
    has_two_rights = any(part.key == "as-regional-right" for part in later_parts)
    return question_clause("at" if has_two_rights else "in", office=office)


def _collect_arguments(reply: QuestionReply) -> dict[str, object]:
    """Collect what a statement may take from the question."""
    question = reply.question
    arguments = dict(question.arguments)
    if arguments.get("is_territorial"):
        arguments["where"] = _describe_place(reply)
    arguments.setdefault("where", "")

    if subject := arguments.get("act") or arguments.get("right"):
        arguments["subject"] = subject
    if f"holds-{question.key}" in question_clause:
        arguments["holds"] = question_clause(f"holds-{question.key}", **question.arguments)
        arguments["fails"] = question_clause(f"fails-{question.key}", **question.arguments)
    return arguments


class _Restater:
    """Restates the clauses of one answer, in their order. Only the first names the subject; later ones say "it"."""

    def __init__(self, reply: QuestionReply, mood: _Mood, frame_prefix: str = "frame") -> None:
        self._mood = mood
        self._frame_prefix = frame_prefix
        self._question = reply.question
        self._arguments = _collect_arguments(reply)
        self._is_first = True

    def can_restate(self, clause: Sentence) -> bool:
        """Return whether the clause has a template in this mood, and the question has the arguments that it needs."""
        template = find_template(ENGLISH, question_clause.name, f"{self._mood}-{clause.key}")
        if template is None:
            return False
        available = {*self._arguments, *clause.arguments, "owner_count"}
        return all(name in available for name, _ in PLACEHOLDER.findall(template))

    def restate(self, clause: Sentence) -> Sentence:
        """Restate a clause, and those inside it."""
        if clause.key in _QUALIFIERS | _SCOPES:
            return self._restate_wrapper(clause)

        statement = self._restate_value(clause)
        self._is_first = False
        if "subject" in self._arguments and statement is not clause:
            self._arguments["subject"] = question_clause("it")
        return statement

    def _restate_wrapper(self, clause: Sentence) -> Sentence:
        if clause.key in {"as-regional-right", "at-what"}:  # these name the place themselves
            self._arguments["where"] = ""
        if clause.key == "at-offices" and self._arguments["where"]:
            # The answer for one office says nothing of the law at the other offices of a division.
            return self.restate(cast("Sentence", clause.arguments["what"]))

        arguments = dict(clause.arguments)
        for name in _INNER_ARGUMENTS:
            inner = arguments.get(name)
            if isinstance(inner, tuple):
                arguments[name] = tuple(map(self.restate, inner))
            elif isinstance(inner, Sentence):
                is_unknown_in_scope = clause.key in _SCOPES and inner.key == "unknown"
                arguments[name] = question_clause("answer-unknown") if is_unknown_in_scope else self.restate(inner)

        if self.can_restate(clause):
            return question_clause(f"{self._mood}-{clause.key}", **arguments)
        return Section(clause.section)(clause.key, **arguments)

    def _restate_value(self, clause: Sentence) -> Sentence:
        if self.can_restate(clause):
            arguments = {**self._arguments, **clause.arguments}
            owners, owners_in_law = arguments.get("owners"), arguments.get("in_law")
            if isinstance(owners_in_law, Sentence):
                arguments["in_law"] = self._describe_legal_owners(owners_in_law, owners)
            return question_clause(f"{self._mood}-{clause.key}", **arguments, owner_count=_count_owners(owners))

        frame = f"{self._frame_prefix}-{self._question.key}"
        is_bare = clause.section != question_clause.name or clause.key in _BARE_VALUES
        if self._is_first and is_bare and frame in question_clause:
            return question_clause(frame, **self._question.arguments, value=clause)
        return clause

    def _describe_legal_owners(self, in_law: Sentence, owners_on_ledger: object) -> Sentence:
        """Name the legal owners by country. Leave out the countries whose law is known to agree with the ledger."""
        groups = in_law.arguments.get("clauses")
        if not isinstance(groups, tuple):
            return self._name_legal_owners(in_law)

        clauses = []
        for group in groups:
            owners, offices = group.arguments["what"], group.arguments["offices"]
            has_caveat = any("what" in name.arguments for name in iter_clauses(offices))
            if has_caveat or owners != owners_on_ledger:
                clauses.append(question_clause("legal-owner-in", places=offices, what=self._name_legal_owners(owners)))
        return join_clauses(clauses) if clauses else self._name_legal_owners(groups[0].arguments["what"])

    def _name_legal_owners(self, owners: Sentence) -> Sentence:
        key = f"legal-owner-{owners.key}" if owners.key in {"contested", "unknown"} else "legal-owner"
        if owners.arguments.get("is_forked"):
            key = "legal-owner-forked"
        return question_clause(f"{self._mood}-{key}", owners=owners, owner_count=_count_owners(owners))


def _count_owners(owners: object) -> int:
    """Count the owners in a clause that lists them. Only co-owners are listed with shares."""
    return sum(clause.key == "share" for clause in iter_clauses(owners)) or 1
