"""A key is lost or stolen: what the administrators type, and what every office knows afterwards."""

import json
from base64 import urlsafe_b64encode
from shutil import copytree, rmtree

import pytest

from ipchain.errors import InvariantViolation
from ipchain.identity.key_changes import RotateKey, SignedKeyChange, sign_key_change
from ipchain.identity.key_history import REASONS
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.node.keys import (
    KeyRefused,
    build_consortium,
    make_keys,
    open_cipher,
    open_signer,
    read_consortium,
    write_consortium,
)
from ipchain.node.keys.changes import format_change_file
from ipchain.node.keys.event_keys import create_event_key, load_event_keys
from ipchain.node.keys.key_file import MIN_COST, derive_public_key
from ipchain.node.keys.key_store import change_passphrase, open_key
from ipchain.scenario.loader import parse
from tests.support.cli.commands import HEALTHY, ipchain
from tests.support.node.printed_advice import advised
from tests.support.wording.sentences import mentions

SECRET = "correct horse battery staple"
OFFICES = ("AU", "EM", "RU")


@pytest.fixture(scope="module")
def made_once(tmp_path_factory):
    """Three offices with keys, their consortium file, and the recovery keys on a medium of their own."""
    folder = tmp_path_factory.mktemp("network")
    cards = [make_keys(folder / one / "keys", "pacific", one, Secret(SECRET.encode()), MIN_COST) for one in OFFICES]
    for office in OFFICES:
        (folder / "safe" / office).mkdir(parents=True, mode=0o700)
        name = "recovery.key.json"
        (folder / office / "keys" / name).rename(folder / "safe" / office / name)
    scenario, _ = parse(HEALTHY, "small")
    members = {card.office: card.keys for card in cards}
    write_consortium(folder / "consortium.yaml", build_consortium("pacific", scenario, members))
    return folder


@pytest.fixture
def network(made_once, tmp_path, monkeypatch):
    monkeypatch.setattr("ipchain.cli.offices.key_changes.MODERATE_COST", MIN_COST)
    monkeypatch.setattr("ipchain.cli.offices.node.MODERATE_COST", MIN_COST)
    return copytree(made_once, tmp_path / "here")


def node(cwd, *words):
    given = () if words[0] == "agree" else ("--consortium", "consortium.yaml")
    said = ipchain("node", *words, *given, "--insecure-passphrase-env", "WORDS", cwd=cwd, WORDS=SECRET)
    assert SECRET not in said.all
    return said


def renew(cwd, change, after=100):
    return ipchain("consortium", "renew", "consortium.yaml", change, "--after", after, cwd=cwd)


def hand(cwd, office="EM"):
    consortium = read_consortium(cwd / "consortium.yaml")
    return open_signer(cwd / office / "keys", consortium, office, Secret(SECRET.encode()))


@pytest.mark.slow
@pytest.mark.parametrize(("role", "purpose"), [("event", "transaction"), ("consensus", "pbft")])
def test_a_key_is_replaced_when_the_consortium_file_has_the_new_one(network, role, purpose):
    old = hand(network)
    assert node(network, "rotate", "EM", role).code == 0
    assert hand(network).get_public_key(KeyRole(role)) == old.get_public_key(KeyRole(role)), (
        "until then the old one is used"
    )

    assert renew(network, f"EM-{role}-change.yaml").code == 0
    new = hand(network)
    consortium = read_consortium(network / "consortium.yaml")
    signed = {one: one.sign(purpose, b"said") for one in (old, new)}
    now, then = consortium.build_verifier(), consortium.key_history.verifier_at(100)

    assert [now.verify("EM", purpose, b"said", signed[one]) for one in (old, new)] == [False, True]
    assert [then.verify("EM", purpose, b"said", signed[one]) for one in (old, new)] == [True, False]
    assert not (network / "EM" / "keys" / f"{role}.next.json").exists()
    assert hand(network).get_public_key(KeyRole(role)) == new.get_public_key(KeyRole(role)), "and at every later start"


@pytest.mark.slow
def test_both_epochs_are_known_on_the_wire(network):
    old = hand(network).sign("frame", b"said")
    node(network, "rotate", "EM", "consensus")
    renew(network, "EM-consensus-change.yaml")
    wire = read_consortium(network / "consortium.yaml").build_wire_consortium()

    assert wire.epoch == 2
    assert [wire.epochs[epoch].verifier.verify("EM", "frame", b"said", old) for epoch in (1, 2)] == [True, False]


@pytest.mark.slow
def test_a_store_stays_with_its_office_when_the_old_key_agreed_and_only_then(network):
    """An office that lost a key may have lost votes too, so it needs a new store."""
    path = network / "consortium.yaml"
    first = read_consortium(path).find_store_key("EM")
    node(network, "rotate", "EM", "consensus")
    renew(network, "EM-consensus-change.yaml", 100)
    assert read_consortium(path).find_store_key("EM") == first
    hand(network)

    node(network, "rotate", "EM", "consensus", "--recovery", "safe/EM", "--force")
    renew(network, "EM-consensus-change.yaml", 200)
    again = read_consortium(path)
    assert again.find_store_key("EM") == again.get_public_key("EM", KeyRole.CONSENSUS) != first


@pytest.mark.slow
def test_a_replaced_reading_key_still_opens_what_was_sealed_for_it(network):
    def cipher(office="EM"):
        consortium = read_consortium(network / "consortium.yaml")
        return open_cipher(network / office / "keys", consortium, office, Secret(SECRET.encode()))

    first = cipher("AU").seal(b"entry", ("EM",), "4 %")
    assert node(network, "rotate", "EM", "reading").code == 0
    assert renew(network, "EM-reading-change.yaml").code == 0
    second = cipher("AU").seal(b"entry", ("EM",), "5 %")

    for _ in ("the new key takes its place", "and at every later start"):
        assert [cipher().open(b"entry", one).text for one in (first, second)] == ["4 %", "5 %"]
    (former,) = (network / "EM" / "keys").glob("reading.until-*")
    former.unlink()
    assert cipher().open(b"entry", first) == "unreadable"
    assert cipher().open(b"entry", second).text == "5 %"


@pytest.mark.slow
def test_an_office_that_lost_its_reading_key_reads_nothing_and_does_all_else(network):
    def cipher():
        consortium = read_consortium(network / "consortium.yaml")
        return open_cipher(network / "EM" / "keys", consortium, "EM", Secret(SECRET.encode()))

    assert cipher().reads
    (network / "EM" / "keys" / "reading.key.json").unlink()
    assert not cipher().reads
    assert cipher().open(b"entry", cipher().seal(b"entry", ("EM",), "4 %")) == "unreadable"

    assert node(network, "rotate", "EM", "reading", "--recovery", "safe/EM").code == 0
    assert renew(network, "EM-reading-change.yaml").code == 0
    assert cipher().open(b"entry", cipher().seal(b"entry", ("EM",), "5 %")).text == "5 %"


@pytest.mark.slow
def test_an_office_whose_reading_key_was_revoked_is_written_to_no_more(network):
    assert node(network, "revoke", "EM", "reading", "--recovery", "safe/EM").code == 0
    assert renew(network, "EM-reading-change.yaml").code == 0
    consortium = read_consortium(network / "consortium.yaml")
    cipher = open_cipher(network / "AU" / "keys", consortium, "AU", Secret(SECRET.encode()))

    with pytest.raises(InvariantViolation, match="readers-have-keys"):
        cipher.seal(b"entry", ("EM",), "4 %")
    assert hand(network).office == "EM"


@pytest.mark.slow
def test_a_lost_key_is_replaced_with_the_recovery_key(network):
    (network / "EM" / "keys" / "event.key.json").unlink()

    assert node(network, "rotate", "EM", "event").code == 4
    assert node(network, "rotate", "EM", "event", "--recovery", "safe/EM").code == 0
    assert renew(network, "EM-event-change.yaml").code == 0
    assert hand(network).office == "EM"


@pytest.mark.slow
def test_the_recovery_key_makes_no_key_that_the_next_start_cannot_open(network):
    change_passphrase(
        network / "EM/keys", "pacific", "EM", Secret(SECRET.encode()), Secret(b"a new passphrase"), MIN_COST
    )

    resealed = node(network, "rotate", "EM", "event", "--recovery", "safe/EM")
    strangers = node(network, "rotate", "AU", "event", "--recovery", "safe/AU", "--keys", "RU/keys")

    assert (resealed.code, "reseal" in resealed.err, strangers.code) == (2, True, 4)
    assert not list(network.glob("*/keys/*.next.json"))


@pytest.mark.slow
def test_in_its_own_folder_an_office_is_asked_for_its_keys(network):
    """A key that was made where the office does not look for it would be lost at its next start."""
    (network / "EM" / "consortium.yaml").write_bytes((network / "consortium.yaml").read_bytes())
    said = node(network / "EM", "rotate", "EM", "consensus", "--recovery", network / "safe/EM")
    assert (said.code, "add '--keys keys'" in said.err) == (2, True)
    assert not (network / "EM" / "EM").exists()
    assert node(network / "EM", "rotate", "EM", "consensus", "--recovery", "../safe/EM", "--keys", "keys").code == 0


@pytest.mark.slow
def test_an_office_that_lost_everything_but_its_recovery_key_comes_back(network):
    rmtree(network / "EM")
    changes = []
    for role in ("consensus", "event"):
        assert node(network, "rotate", "EM", role, "--recovery", "safe/EM").code == 0
        changes.append(f"EM-{role}-change.yaml")
    said = ipchain("consortium", "renew", "consortium.yaml", *changes, "--after", 100, cwd=network)

    assert said.code == 0, said
    assert hand(network).office == "EM"
    assert sorted(path.name for path in (network / "EM" / "keys").iterdir()) == ["consensus.key.json", "event.key.json"]


@pytest.mark.slow
def test_a_stolen_key_is_revoked_and_its_office_does_not_start_with_it(network):
    words = ("revoke", "EM", "event", "--recovery", "safe/EM", "--contested-after", "90")
    assert node(network, *words).code == 0
    assert renew(network, "EM-event-change.yaml").code == 0

    with pytest.raises(KeyRefused, match=r"no event key.* EM"):
        hand(network)
    shown = ipchain("consortium", "show", "consortium.yaml", cwd=network).out
    assert mentions(shown, "event key", "EM: none", "block 100", "block 90", "contested")
    consortium = read_consortium(network / "consortium.yaml")
    assert [consortium.key_history.is_contestable_at("EM", height) for height in (90, 91, 101)] == [False, True, False]
    assert hand(network, "AU").office == "AU"


@pytest.mark.slow
def test_the_others_revoke_a_key_when_two_thirds_of_them_agree(network):
    change = "EM-event-change.yaml"
    assert "ipchain node agree" in node(network, "revoke", "EM", "event").out
    assert REASONS["not-authorised"] in renew(network, change).err
    assert node(network, "agree", "AU", change).code == 0
    assert renew(network, change).code == 2
    assert "AU, RU" in node(network, "agree", "RU", change).out
    assert renew(network, change).code == 0


@pytest.mark.slow
def test_an_office_does_not_agree_to_its_own_revocation(network):
    node(network, "revoke", "EM", "event")

    assert "another office's key" in node(network, "agree", "EM", "EM-event-change.yaml").err


@pytest.mark.slow
def test_one_change_is_entered_once(network):
    node(network, "rotate", "EM", "event")

    assert renew(network, "EM-event-change.yaml", 100).code == 0
    assert "name a later one than 99" in renew(network, "EM-event-change.yaml", 99).err
    for after in (100, 101):
        assert "another key has taken the place" in renew(network, "EM-event-change.yaml", after).err


@pytest.mark.slow
def test_a_second_renewal_after_one_block_begins_an_epoch_and_needs_no_start_in_between(network):
    for _ in range(2):
        assert node(network, "rotate", "EM", "event").code == 0
        assert renew(network, "EM-event-change.yaml", 100).code == 0

    consortium = read_consortium(network / "consortium.yaml")
    assert consortium.epoch == 3
    assert hand(network).get_public_key(KeyRole.EVENT) == consortium.get_public_key("EM", KeyRole.EVENT)


def load_rings(network):
    consortium = read_consortium(network / "consortium.yaml")
    return consortium, load_event_keys(network / "EM/keys", consortium, "EM", hand(network), Secret(SECRET.encode()))


@pytest.mark.slow
@pytest.mark.parametrize("role", [KeyRole.EVENT, KeyRole.CONSENSUS])
def test_the_files_newest_key_signs_when_the_ledger_asks_for_it_by_its_public_key(network, role):
    node(network, "rotate", "EM", role.value)
    renew(network, f"EM-{role.value}-change.yaml")

    consortium, keys = load_rings(network)
    assert keys.get_ring(role).get_signer(consortium.get_public_key("EM", role)) is not None


@pytest.mark.sampled(2)
@pytest.mark.parametrize("role", [KeyRole.EVENT, KeyRole.CONSENSUS])
def test_an_office_starts_without_a_key_that_the_ledger_may_have_replaced(network, role):
    later_key = create_event_key(network / "EM/keys", "pacific", "EM", Secret(SECRET.encode()), MIN_COST, role)
    (network / "EM/keys" / f"{role.value}.key.json").unlink()

    _, keys = load_rings(network)
    assert keys.get_ring(role).get_signer(derive_public_key(later_key)) is not None
    assert keys.get_ring(role).get_signer(None) is None, "the later key must not sign in place of the lost one"


@pytest.mark.slow
def test_a_second_new_key_does_not_push_the_first_aside(network):
    node(network, "rotate", "EM", "event")

    said = node(network, "rotate", "EM", "event", "--force")
    assert said.code == 2
    assert "waits already" in said.err


@pytest.mark.slow
def test_a_rotation_refused_for_an_unrelated_file_can_be_forced(network):
    (network / "EM-event-change.yaml").write_text("mine")

    assert "--force" in node(network, "rotate", "EM", "event").err
    assert node(network, "rotate", "EM", "event", "--force").code == 0


@pytest.mark.slow
def test_a_change_that_was_altered_in_the_file_is_found(network):
    node(network, "rotate", "EM", "event")
    renew(network, "EM-event-change.yaml")
    path = network / "consortium.yaml"
    text = path.read_text(encoding="utf-8")

    path.write_text(text.replace("change: rotate\n    role: event", "change: rotate\n    role: recovery"))
    assert "never had the key" in ipchain("consortium", "show", "consortium.yaml", cwd=network).err
    path.write_text(text.replace("epoch: 2", "epoch: 1"))
    assert "this is epoch 2" in ipchain("consortium", "show", "consortium.yaml", cwd=network).err


@pytest.mark.slow
def test_a_name_is_resolved_to_the_keys_of_a_height(network):
    node(network, "rotate", "EM", "event")
    renew(network, "EM-event-change.yaml")
    consortium = read_consortium(network / "consortium.yaml")

    def event_key(*words):
        said = ipchain("consortium", "resolve", "consortium.yaml", "did:ipchain:pacific:EM", *words, cwd=network)
        return json.loads(said.out)["didDocument"]["verificationMethod"][1]["publicKeyJwk"]["x"]

    new = urlsafe_b64encode(consortium.get_public_key("EM", KeyRole.EVENT)).decode().rstrip("=")
    assert event_key() == event_key("--height", 101) == new
    assert event_key("--height", 100) != new
    for stranger in ("did:ipchain:pacific:JP", "did:ipchain:atlantic:EM", "did:web:example.org"):
        said = ipchain("consortium", "resolve", "consortium.yaml", stranger, cwd=network)
        assert (said.code, mentions(said.err, stranger, "member", "'pacific'")) == (2, True)


@pytest.mark.slow
def test_keys_are_put_under_a_new_passphrase(network):
    new = network / "new"
    new.touch(mode=0o600)
    new.write_text("another\n", encoding="utf-8")
    before = hand(network)
    words = ("reseal", "EM", "--network", "pacific", "--new-passphrase-file", new, "--insecure-passphrase-env", "WORDS")

    assert ipchain("node", *words, cwd=network, WORDS="wrong").code == 4
    assert hand(network).office == "EM", "nothing was changed"
    assert ipchain("node", *words, cwd=network, WORDS=SECRET).code == 0
    assert ipchain("node", *words, cwd=network, WORDS=SECRET).code == 0, "as after an interruption"
    with pytest.raises(KeyRefused, match="wrong passphrase"):
        hand(network)
    consortium = read_consortium(network / "consortium.yaml")
    after = open_signer(network / "EM" / "keys", consortium, "EM", Secret(b"another"))
    assert after.sign("pbft", b"said") == before.sign("pbft", b"said")
    keyless = ipchain("node", *words, "--keys", "nowhere", cwd=network, WORDS=SECRET)
    assert (keyless.code, mentions(keyless.err, "keys", "nowhere")) == (2, True)


@pytest.mark.slow
def test_a_recovery_key_that_was_replaced_hands_its_power_on(network):
    """The new one lies beside the old one, under whatever name, and the newest agrees."""
    for after in (100, 200):
        assert node(network, "rotate", "EM", "recovery", "--recovery", "safe/EM", "--force").code == 0
        assert renew(network, "EM-recovery-change.yaml", after).code == 0
    assert len(list((network / "safe" / "EM").iterdir())) == 3
    assert node(network, "rotate", "EM", "event", "--recovery", "safe/EM").code == 0
    assert renew(network, "EM-event-change.yaml", 300).code == 0
    assert node(network, "revoke", "EM", "event", "--recovery", "safe/EM", "--force").code == 0
    assert renew(network, "EM-event-change.yaml", 400).code == 0


@pytest.mark.slow
def test_an_office_agrees_with_the_key_that_counts_by_now(network):
    """AU has changed its event key on the ledger, and the file has taken that in."""
    folder, secret = network / "AU" / "keys", Secret(SECRET.encode())
    old, new = (
        open_key(folder, "pacific", "AU", KeyRole.EVENT, secret),
        create_event_key(folder, "pacific", "AU", secret, MIN_COST),
    )
    change = RotateKey("AU", KeyRole.EVENT, derive_public_key(old), derive_public_key(new))
    signed = SignedKeyChange(change, *(sign_key_change(change, "pacific", "AU", key) for key in (old, new)))
    (network / "AU.yaml").write_text(format_change_file("pacific", signed), encoding="utf-8")
    assert renew(network, "AU.yaml").code == 0

    change = "EM-event-change.yaml"
    node(network, "revoke", "EM", "event")
    assert node(network, "agree", "RU", change).code == 0
    ambiguous = node(network, "agree", "AU", change)
    assert (ambiguous.code, mentions(ambiguous.err, "AU", "event keys", "--at-window", "--consortium")) == (2, True)
    assert node(network, "agree", "AU", change, "--consortium", "consortium.yaml").code == 0
    assert renew(network, change, 200).code == 0


def test_an_office_without_a_seat_changes_nothing(network):
    assert "US is not a member" in node(network, "rotate", "US", "event").err


@pytest.mark.slow
def test_a_card_of_before_is_known_as_such(network):
    node(network, "rotate", "EM", "event")
    renew(network, "EM-event-change.yaml")

    said = ipchain("consortium", "show", "consortium.yaml", "--card", "EM/keys/public-keys.yaml", cwd=network)
    assert said.code == 0
    assert "replaced or revoked since: event" in said.out


def follow(cwd, message, start, **placeholders):
    said = ipchain(*advised(message, start, **placeholders), cwd=cwd)
    assert said.code == 0, said
    return said.out


@pytest.fixture
def terminal(monkeypatch):
    """What is typed when a command asks for a passphrase: the items of this list, then the usual one."""
    typed = []

    def ask(**_):
        return Secret((typed.pop(0) if typed else SECRET).encode())

    monkeypatch.setattr("ipchain.node.keys.passphrase.prompt_for_passphrase", ask)
    return typed


@pytest.mark.slow
@pytest.mark.usefixtures("terminal")
@pytest.mark.parametrize("role", ["event", "consensus"])
@pytest.mark.parametrize("damage", [lambda file: file.unlink(), lambda file: file.write_text("{")])
def test_the_advice_on_a_lost_key_file_works_as_printed(network, role, damage):
    damage(network / f"EM/keys/{role}.key.json")
    with pytest.raises(KeyRefused) as refused:
        hand(network)
    said = follow(network, str(refused.value), "node rotate", FOLDER="safe/EM", FILE="consortium.yaml")
    follow(network, said, "consortium renew", CONSORTIUM="consortium.yaml", BLOCK=5)
    assert hand(network)


@pytest.mark.usefixtures("terminal")
def test_the_advice_to_an_office_without_keys_makes_them_where_they_were_sought(network):
    sought = (network / "new office/keys", "pacific", "JP", KeyRole.EVENT, Secret(SECRET.encode()))
    with pytest.raises(KeyRefused) as refused:
        open_key(*sought)
    follow(network, str(refused.value), "node keygen")
    assert open_key(*sought)


@pytest.mark.slow
def test_the_advice_on_two_passphrases_and_on_a_revocation_works_as_printed(network, terminal):
    other, rotate = "another long passphrase", ("rotate", "EM", "consensus", "--recovery", "safe/EM")
    change_passphrase(network / "EM/keys", "pacific", "EM", Secret(SECRET.encode()), Secret(other.encode()), MIN_COST)
    terminal.append(other)
    follow(network, node(network, *rotate).err, "node reseal", FOLDER="EM/keys")
    assert node(network, *rotate).code == 0

    said = node(network, "revoke", "EM", "event").out
    for office in ("AU", "RU"):
        follow(network, said, "node agree", OFFICE=office, ITS_KEYS=f"{office}/keys", CONSORTIUM="consortium.yaml")
    follow(network, said, "consortium renew", CONSORTIUM="consortium.yaml", BLOCK=5)
    assert read_consortium(network / "consortium.yaml").get_public_key("EM", KeyRole.EVENT) is None


@pytest.mark.slow
def test_a_renewed_consortium_replaces_only_a_consortium_file_and_keeps_its_mode(network):
    node(network, "rotate", "EM", "event")
    command = ("consortium", "renew", "consortium.yaml", "EM-event-change.yaml", "--after")
    (network / "new.yaml").write_text("mine")
    assert ipchain(*command, 5, "-o", "new.yaml", cwd=network).code == 2
    assert ipchain(*command, 5, "-o", "EM-event-change.yaml", "--force", cwd=network).code == 2
    assert ipchain(*command, 5, "-o", "new.yaml", "--force", cwd=network).code == 0
    assert ipchain(*command, 6, "-o", "new.yaml", cwd=network).code == 0

    (network / "consortium.yaml").chmod(0o640)
    assert ipchain(*command, 5, cwd=network).code == 0
    assert (network / "consortium.yaml").stat().st_mode & 0o777 == 0o640
    cards = [f"{office}/keys/public-keys.yaml" for office in OFFICES]
    (network / "small.yaml").write_text(HEALTHY)
    assert "--force" in ipchain("consortium", "make", "small.yaml", *cards, cwd=network).err


@pytest.mark.slow
def test_a_repeated_revocation_needs_force_only_once_others_have_signed(network):
    assert [node(network, "revoke", "EM", "event").code for _ in range(2)] == [0, 0]
    assert node(network, "revoke", "EM", "event", "--contested-after", "1").code == 0
    assert node(network, "agree", "AU", "EM-event-change.yaml").code == 0
    assert "--force" in node(network, "revoke", "EM", "event").err
    assert node(network, "revoke", "EM", "event", "-o", "consortium.yaml", "--force").code == 2


@pytest.mark.slow
def test_a_renewal_before_the_last_is_moved_by_naming_its_height(network):
    def move(*words):
        said = ipchain("consortium", "renew", "consortium.yaml", *words, cwd=network)
        return said, [change.after_height for change in read_consortium(network / "consortium.yaml").changes]

    for office, after in (("AU", 1), ("EM", 3), ("RU", 8)):
        assert node(network, "rotate", office, "event").code == 0
        assert renew(network, f"{office}-event-change.yaml", after).code == 0

    said, heights = move("--after", 8)
    assert ("add '--instead-of 3'" in said.all, heights) == (True, [1, 3, 8])
    said, heights = move("--after", 9, "--instead-of", 4)
    assert (said.code, "no renewal after block 4" in said.all, heights) == (2, True, [1, 3, 8])
    assert move("--after", 5, "--instead-of", 3)[1] == [1, 5, 8]
    assert move("--after", 9, "--instead-of", 5)[1] == [1, 9, 9]
