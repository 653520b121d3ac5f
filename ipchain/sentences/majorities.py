"""Words the majority that a motion needs."""

from fractions import Fraction

from ipchain.sentences.sentence import Section, Sentence


def describe_majority(quota: Fraction, quota_of: str, *, more_than: bool) -> Sentence:
    """Describe a share of `all` votes or of the votes `cast`: `2/3 of all votes`, or `all votes cast`."""
    say = Section("majority")
    if quota == 1:
        return say(f"unanimity-of-{quota_of}")
    return say(f"more-than-of-{quota_of}" if more_than else f"of-{quota_of}", quota=str(quota))
