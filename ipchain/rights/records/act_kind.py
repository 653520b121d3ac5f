"""What each kind of act must declare. The declarations themselves are in `acts`."""

from collections.abc import Callable, Mapping
from typing import Literal

from msgspec import Struct

from ipchain.rights import actions
from ipchain.rights.life_cycles.lifecycle import Event
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.records.ruling import AcceptedWithoutRight, Ruling


class ActKind(Struct, frozen=True):
    """The rule and the properties of one kind of act.

    An act lists only the properties that it has. The last three fields describe the arguments of the rule and the
    fields of the action.
    """

    rule: Callable[..., Ruling | AcceptedWithoutRight]
    """Takes the action and the `RuleContext`, then the right and its part here, as far as `requires` says."""
    clause: clauses.Clause
    """The clause that introduced the act. Under an edition of the law without it, the act is unreadable."""
    default_question: Literal["owner", "status", "legal_effect", "outcome"]
    """The question of a scenario that has no `ask` and ends with this act."""
    event: Event | None = None
    """The event that the part's state must allow. If None, the rule checks the state and gives its own reason."""
    permitting_fact: str = ""
    """The legal fact by which an office's law can forbid the act for a kind of right; empty if there is none."""
    is_dealing: bool = False
    """The owner disposes of the right, which is impossible while the title is in transit between two ledgers."""
    moves_title: bool = False
    """The act determines the owners, so only the ledger that keeps the title may enter it."""
    has_legal_effect: bool = False
    """Each office concerned states the act's legal effect under its own law."""
    has_rank: bool = False
    """The act competes for rank with other dealings, so a later acquirer's knowledge of it can matter."""
    needs_consent: bool = False
    """The office's law may ask for the consent of co-owners, or of those who hold an interest."""
    changes_status: bool = False
    """The act concerns the right's status, so its result is reported as the new status."""
    can_end_part: bool = False
    """Its entry can end a part, or some of its classes."""
    is_challenge: bool = False
    """The act opens proceedings against the right, which a decision closes."""
    has_time_limit: bool = False
    """The act is subject to a time limit."""
    refusal_explains_status: bool = False
    """A refusal of the act is among the grounds of an answer on the right's status."""
    is_court_signable: bool = False
    """A court may sign the act for the register that it binds, even before the edition 2027-01."""
    is_recognisable: bool = False
    """Another ledger can recognise its entry."""
    outdates_other_ledgers: bool = False
    """The act is a change of which a ledger that the right has crossed to should be told."""
    maintenance: Literal["renewal", "fee"] | None = None
    """How the act keeps a right in force, if it does. An office may date such a payment by the day of its receipt."""

    requires: Literal["nothing", "right", "part"] = "part"
    required_fields: tuple[str, ...] = ()
    """The fields that may not be empty, besides `right`."""
    clauses_by_later_field: Mapping[str, clauses.Clause] = {}
    """The fields that came with a later edition than the act, each with its clause."""

    @property
    def is_surrender(self) -> bool:
        """Whether the owner gives up the right, or some of its classes."""
        return self.event is Event.SURRENDER

    @property
    def can_rule_against(self) -> bool:
        """Whether the act is a decision by which the office can end a part, or some of its classes."""
        return self.can_end_part and not self.is_dealing

    def is_readable(self, action: actions.Action, law: OfficeLaw) -> bool:
        """Return whether this law knows the act and every field that it uses."""
        field_clauses = (clause for name, clause in self.clauses_by_later_field.items() if getattr(action, name))
        return all(map(law.has, (self.clause, *field_clauses)))
