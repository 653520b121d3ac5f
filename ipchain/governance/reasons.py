"""The closed list of reason codes for refusing a motion, a ballot, a notice or the closing of a vote.

The section `vote-reasons` of the language files has the text for each code.
"""

from typing import Final

REASONS: Final = (
    # ---- the entry itself
    "unreadable",
    # ---- the acting office
    "not-a-member",
    "no-vote",
    # ---- proposing
    "name-missing",
    "motion-exists",
    "period-impossible",
    "code-impossible",
    "keys-impossible",
    "office-unknown",
    "office-is-member",
    "version-missing",
    "entry-impossible",
    "amendment-impossible",
    "period-too-short",
    "date-impossible",
    # ---- withdrawing
    "notice-given",
    "withdrawal-impossible",
    # ---- voting
    "unknown-motion",
    "choice-unknown",
    "too-late",
    "voted-before",
    # ---- closing
    "still-open",
    "closed-before",
)
