"""`ipchain explain` describes every legal fact that an office file or `assume` can state."""

import re

import pytest

from ipchain.errors import UsageError
from ipchain.problems import InvalidValue
from ipchain.scenario.data.office_law import ALL_FACT_PATHS
from ipchain.scenario.describing.explain import explain
from ipchain.scenario.describing.legal_facts import describe_fact, list_fact_patterns


@pytest.mark.parametrize("topic", ["licence.effect", "assume.GB.licence.effect", "assume"])
def test_each_effect_of_recordal_is_explained(topic):
    page = explain(topic)

    assert "licence.effect  (legal fact)" in page
    assert re.search(r"declaratory +a licence binds third parties without recordal", page)
    assert re.search(r"none +a licence does not bind third parties, even if recorded", page)


@pytest.mark.parametrize(
    ("topic", "path"),
    [
        ("rank.knowledge_counts", "registers.KIND.rank.knowledge_counts"),
        ("protection.term", "registers.KIND.protection.term"),
        ("patent.protection.term", "registers.patent.protection.term"),
        ("licence.effect_by_kind", "licence.effect_by_kind.KIND"),
        ("design.deferment", "registers.design.deferment"),
        ("registers.design.filed_before.2015-05-13.protection.term",) * 2,
    ],
)
def test_a_part_of_a_path_finds_the_fact(topic, path):
    assert explain(topic).startswith(f"{path}  (legal fact)\n")


def test_a_group_lists_its_facts_as_questions():
    assert re.search(r"opposition\.window +how long is the opposition period", explain("registers.patent.opposition"))
    assert 'ipchain explain "legal fact"' in explain("assume")
    assert re.search(r"transfer\.effect +must an assignment", explain("legal fact"))


def test_a_misspelt_path_gets_the_nearest():
    with pytest.raises(UsageError, match=r"did you mean 'licence\.effect'"):
        explain("license.effect")


@pytest.mark.slow
def test_every_fact_is_explained_with_exactly_the_values_that_it_accepts():
    for path in list_fact_patterns():
        assert explain(path).startswith(f"{path}  (legal fact)\n")

    for path, parse in ALL_FACT_PATHS.items():
        values = [value for value, _ in describe_fact(path).children]
        assert not any(isinstance(parse(value), InvalidValue) for value in values), path

        error = parse("?")
        if values and isinstance(error, InvalidValue) and "weekend" not in path:  # a weekend combines its choices
            choices = error.message.partition(" is not one of ")[2]
            assert set(re.findall(r"[\w-]+", choices)) <= set(values), path
