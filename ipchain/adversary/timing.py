"""Saying the right thing too late, too often, or again long afterwards."""

from collections.abc import Sequence

from ipchain.adversary.attack_context import AttackContext, OutgoingMessage, Says, other_batch
from ipchain.consensus.core import Message
from ipchain.consensus.message_table import Role, field_of, with_field
from ipchain.names import MILLISECOND, Micros, OfficeId
from ipchain.office.messages import Relay

OLD = "old words"
VOTES = "last votes"
PAUSE_US: Micros = 300 * MILLISECOND


def just_in_time(mind: AttackContext, _now: Micros, letters: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Proposals and votes leave so late that they arrive about when the others give up."""
    wait_us = mind.message_table.patience_us(mind.settings) * 9 // 10
    return [
        letter._replace(after_us=letter.after_us + wait_us, is_false=True)
        if mind.is_for(letter.message, "proposal", "vote")
        else letter
        for letter in letters
    ]


def trickle(mind: AttackContext, _now: Micros, letters: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Votes go to one office after the other, with a pause between."""
    return [
        letter._replace(after_us=letter.after_us + number * PAUSE_US, is_false=number > 0 or letter.is_false)
        if mind.is_for(letter.message, "vote")
        else letter
        for number, letter in enumerate(letters)
    ]


def stale(mind: AttackContext, _now: Micros, letters: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """With whatever it says goes something it said before; the older, the better."""
    if not letters or not mind.is_for(letters[0].message, "proposal", "vote", "change", "certificate", "checkpoint"):
        return letters
    old = mind.memory.setdefault(OLD, [])
    repeated = mind.dice.choose(old) if old else None
    old.append(letters[0].message)
    del old[1:-200]
    if repeated is None:
        return letters
    return [*letters, *(OutgoingMessage(letter.to, repeated, letter.after_us, is_false=True) for letter in letters)]


def vote_after_timeout(
    mind: AttackContext, _now: Micros, letters: Sequence[OutgoingMessage]
) -> Sequence[OutgoingMessage]:
    """It gives a leader up, and votes on for what that leader said."""
    votes = mind.memory.setdefault(VOTES, [])
    told = list(letters)
    for letter in letters:
        if mind.is_for(letter.message, "vote") and letter.message not in votes[-3:]:
            votes.append(letter.message)
            del votes[:-3]
        elif mind.is_for(letter.message, "change"):
            told += (OutgoingMessage(letter.to, vote, letter.after_us, is_false=True) for vote in votes)
    return told


# Saying nothing, or not to everybody, or not everything.
#
# None of this can be proven: a line may have been down.


def withhold(*roles: Role) -> Says:
    """It never says what has one of these uses."""

    def says(mind: AttackContext, _now: Micros, letters: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
        return [letter for letter in letters if not mind.is_for(letter.message, *roles)]

    return says


def silent(_mind: AttackContext, _now: Micros, _letters: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """It takes everything in and says nothing at all."""
    return ()


def selective(mind: AttackContext, _now: Micros, letters: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Half of the honest offices never hear of it."""
    return [letter for letter in letters if not mind.hears_the_other_story(letter.to)]


def victim(mind: AttackContext) -> OfficeId:
    """Whose requests are left out: the honest office that stands first."""
    return next((office for office in mind.others if office not in mind.liars), mind.others[0])


def censor(mind: AttackContext, _sender: OfficeId, message: Message) -> Message | None:
    """Requests of one office never come to its ears, so it proposes none of them."""
    if type(message) is not Relay:
        return message
    whose = victim(mind)
    kept = tuple(entry for entry in message.entries if entry.content.office != whose)
    if len(kept) == len(message.entries):
        return message
    return Relay(kept) if kept else None


# Wanting to lead although somebody else does.


LAST = "last proposal"


def campaign_early(mind: AttackContext, _now: Micros) -> Sequence[OutgoingMessage]:
    """Once a second it gives up a leader who does its work, or stands for election against it."""
    status, campaign = mind.honest.status, mind.message_table.campaign
    if campaign is None or status.leader in {None, mind.me}:
        return ()
    message = mind.signed(campaign(status, mind.me, mind.among))
    return [OutgoingMessage(other, message, is_false=True) for other in mind.others]


def remember_proposal(mind: AttackContext, _sender: OfficeId, message: Message) -> Message | None:
    """What it will answer."""
    if mind.is_for(message, "proposal"):
        mind.memory[LAST] = [message]
    return message


def propose_out_of_turn(mind: AttackContext, _now: Micros) -> Sequence[OutgoingMessage]:
    """It leads the next round already, it says, and proposes something else than the leader did."""
    proposals = mind.memory.pop(LAST, [])
    if not proposals:
        return ()
    (heard,) = proposals
    word = mind.word(heard)
    batch = word.batch(heard)
    path = word.round or word.height
    if batch is None:
        return ()
    usurped = word.with_batch(with_field(heard, path, field_of(heard, path) + 1), other_batch(batch))
    message = mind.signed(usurped)
    return [OutgoingMessage(other, message, is_false=True) for other in mind.others]
