"""An answer names the key that a story on examination may have meant to write."""

import pytest

import ipchain

pytestmark = pytest.mark.slow

FILING = "{at: 2026-02-02, register: {right: nova, kind: trade-mark, at_office: US, owner: Ann, words: NOVA%s}}"
SURRENDER = "{at: %s, surrender: {right: nova, at_office: US}}"
REFUSAL = "{at: 2026-09-08, refuse: {right: nova, at_office: US%s}}"
GRANT = "{at: 2026-11-03, grant: {right: nova, at_office: US}}"


def find_remarks(folder, key, steps, ask=""):
    path = folder / "story.ipchain.yaml"
    path.write_text(
        f"ipchain: 1\ntitle: A mark\noffices: [US, GB]\nparties: [Ann]\n{ask}\nsteps: [{', '.join(steps)}]\n"
    )
    answer = ipchain.run(path).answer
    remarks = [remark for remark in answer.remarks if key in remark.en]
    assert all(key in remark.zh and remark not in answer.minor_notes for remark in remarks)
    return remarks


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("steps", "ask", "count"),
    [
        ([FILING % ""], "ask: {status: {right: nova, as_of: 2026-04-01}}", 1),
        ([FILING % "", SURRENDER % "2027-01-12"], "", 1),
        ([FILING % "", SURRENDER % "2027-01-12"], "ask: {status: {right: nova, as_of: 2030-01-01}}", 1),
        ([FILING % ""], "ask: {status: nova}", 0),  # it is still published
        ([FILING % ""], "ask: {status: {right: nova, as_of: 2027-04-01}}", 1),  # the term runs from the registration
        ([FILING.replace("US", "GB") % ""], "ask: {status: {right: nova, as_of: 2026-06-01}}", 1),
        ([FILING.replace("US", "GB") % ""], "ask: {status: {right: nova, as_of: 2027-04-01}}", 0),
        ([FILING % ""], "ask: {owner: {right: nova, as_of: 2026-04-01}}", 0),
        ([FILING % "", SURRENDER % "2029-01-12"], "", 0),
        ([FILING % ", pending: yes", SURRENDER % "2027-01-12"], "", 0),
        ([FILING % "", GRANT], "", 0),
    ],
)
def test_an_automatic_registration_is_noted_if_it_matters_within_a_year(steps, ask, count, tmp_path):
    assert len(find_remarks(tmp_path, "pending: yes", steps, ask)) == count


@pytest.mark.parametrize(("key", "count"), [("", 1), (", provisional: yes", 0)])
def test_a_grant_after_a_final_refusal_names_the_key(key, count, tmp_path):
    assert len(find_remarks(tmp_path, "provisional: yes", [FILING % "", REFUSAL % key, GRANT])) == count
