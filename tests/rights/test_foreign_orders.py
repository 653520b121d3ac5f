"""A court's order does not replace a recordal that another country's law makes constitutive."""

import pytest

import ipchain

pytestmark = pytest.mark.slow

STORY = """
ipchain: 1
title: A British court orders a transfer from a buyer whom JPO has not recorded
offices: {GB: {}, JP: {}, QP: {name: Court, role: court, near: GB}}
parties: [Ann, Bob, Cy]
consensus: hub
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: GB, to: [JP], route: direct}}
  - {at: 2028-03-01, assign: {right: nova, at_office: GB, from: Ann, to: Bob}}
  - {at: 2028-05-03, assign: {right: nova, at_office: QP, from: Bob, to: Cy, ordered: yes}}
"""
RECORDAL = "  - {at: 2028-06-01, record: {right: nova, at_office: JP}}\n"


@pytest.mark.parametrize(("ending", "owner"), [("", "Ann"), ("registers: separate", "Ann"), (RECORDAL, "Cy")])
def test_the_japanese_title_stays_with_the_seller_until_jpo_records(ending, owner):
    result = ipchain.run(ipchain.load_text(STORY + ending))

    assert result.ok
    assert result.ask("owner", "nova").value["nova"]["in_law"] == {"GB": {"Cy": "1/1"}, "JP": {owner: "1/1"}}
