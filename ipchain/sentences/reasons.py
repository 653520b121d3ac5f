"""Look up the sentence for a reason code of a refusal.

There are several tables, because a code such as `too-late` has one meaning for a register and another for a vote.
"""

from typing import Final

from ipchain.sentences.sentence import Section, Sentence

OF_REGISTERS: Final = Section("reasons")
OF_VOTES: Final = Section("vote-reasons")
UNREAD: Final = Section("unread")
OF_REQUESTS: Final = Section("request-reasons")


def of_step(code: str, verb: str) -> Sentence | None:
    """Find the sentence for the refusal of a step with this verb, or None if the code has none.

    `unreadable` refers to a confidential text only in a step that discloses or proves one.
    """
    if verb in {"disclose", "prove"}:
        return UNREAD.get(code) or OF_REGISTERS.get(code)
    return OF_REGISTERS.get(code) or UNREAD.get(code)
