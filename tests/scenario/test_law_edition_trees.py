"""An edition of the law is read without the parser, and a law with corrections through it."""

import pytest

from ipchain.rights.office_law.clauses import EDITIONS
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.data.offices import list_offices_with_file


@pytest.mark.broad
def test_the_newest_edition_gives_the_profiles_that_the_parser_gives():
    offices = (*list_offices_with_file(), "QM")
    assert load_profiles_under(EDITIONS[-1], offices) == load_profiles_under(f"{EDITIONS[-1]} {{}}", offices)


@pytest.mark.sampled(7)
@pytest.mark.parametrize("edition", EDITIONS[:-1])
def test_an_older_edition_gives_the_profile_that_the_parser_gives(edition):
    assert load_profiles_under(edition, ["EM"]) == load_profiles_under(f"{edition} {{}}", ["EM"])
