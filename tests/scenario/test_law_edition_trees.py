"""An edition of the law is read without the parser, and a law with corrections through it."""

import pytest

from ipchain.rights.office_law.clauses import EDITIONS
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.data.offices import list_offices_with_file


@pytest.mark.slow
@pytest.mark.sampled_in_ci(13)
@pytest.mark.parametrize("office", [*list_offices_with_file(), "QM"])
def test_the_newest_edition_gives_the_profile_that_the_parser_gives(office):
    assert load_profiles_under(EDITIONS[-1], [office]) == load_profiles_under(f"{EDITIONS[-1]} {{}}", [office])


@pytest.mark.sampled(7)
@pytest.mark.parametrize("edition", EDITIONS[:-1])
def test_an_older_edition_gives_the_profile_that_the_parser_gives(edition):
    assert load_profiles_under(edition, ["EM"]) == load_profiles_under(f"{edition} {{}}", ["EM"])
