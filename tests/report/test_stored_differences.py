from ipchain.report.stored_differences import describe_changed_settings


def test_settings_are_named_by_their_path_and_steps_by_their_id():
    sale = {"id": "sale", "at": "1 s"}
    before = {"consensus": {"model": "pbft", "timeout": "9 s"}, "offices": ["EP"], "steps": [sale]}
    after = {
        "consensus": {"model": "pbft", "timeout": "4 s"},
        "offices": ["EP", "JP"],
        "steps": [{"id": "filing"}, sale | {"at": "2 s"}],
    }
    assert list(describe_changed_settings(before, after, "en")) == [
        "consensus.timeout: was 9 s, is 4 s",
        "offices: was [EP], is [EP, JP]",
        "steps.sale.at: was 1 s, is 2 s",
        "steps.filing: was not set, is {id: filing}",
    ]
    assert list(describe_changed_settings(before, before, "en")) == []
