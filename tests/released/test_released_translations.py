"""Stored runs and users' copies keep the texts of a release, so a reworded text moves to `released-scenarios.txt`."""

import tarfile

import pytest
import yaml

from ipchain.sentences.translation import load_translations
from tests.support.released.releases import LAWS, RELEASED, SUFFIX

SINCE_0_4 = [release for release, law in LAWS.items() if law >= "2027-03"]


def list_texts(scenario):
    labels = [step[key] for step in scenario.get("steps", ()) for key in ("say", "label") if key in step]
    return [scenario["title"], *labels]


@pytest.mark.slow
@pytest.mark.parametrize("release", SINCE_0_4)
def test_released_titles_and_labels_keep_their_chinese(release):
    texts = set()
    with tarfile.open(RELEASED / release / "scenarios.tar.xz") as archive:
        for member in archive:
            if member.name.startswith("scenarios/") and member.name.endswith(SUFFIX):
                texts.update(list_texts(yaml.load(archive.extractfile(member), yaml.CBaseLoader)))

    assert texts
    assert texts - load_translations("zh").keys() == set()
