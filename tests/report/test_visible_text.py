import msgspec
import pytest

from ipchain.sentences.visible_text import escape_controls, escape_json_controls, escape_markdown


def test_escape_sequences_are_shown_and_not_obeyed():
    assert escape_controls("\x1b[31mHOLDS\x1b[0m\x07") == r"\x1b[31mHOLDS\x1b[0m\x07"


def test_no_control_character_survives():
    every = "".join(map(chr, [*range(0x20), *range(0x7F, 0xA0), 0x200B, 0x2028, 0x2029, 0xFEFF, 0xD800, 0xDFFF]))
    assert escape_controls(every).isprintable()


@pytest.mark.parametrize("code", [0x061C, 0x200E, 0x200F, *range(0x202A, 0x202F), *range(0x2066, 0x206A)])
def test_direction_marks_are_shown(code):
    assert escape_controls(f"a{chr(code)}b") == f"a\\u{code:04x}b"


def test_line_breaks_cannot_forge_a_second_line():
    assert escape_controls("title\r\n  HOLDS  everything") == r"title\r\n  HOLDS  everything"


def test_letters_of_every_script_stay():
    text = "注册 регистр تسجيل ñ é किताब می‌خواهم"
    assert escape_controls(text) == text


def test_markdown_shows_signs_instead_of_obeying_them():
    assert escape_markdown("a|b <script> [x](y) `c` *d*") == r"a\|b \<script\> \[x\](y) \`c\` \*d\*"


def test_json_keeps_its_meaning_and_loses_its_controls():
    document = '{"a": "\u202ex\x85é"}'.encode()
    assert escape_json_controls(document) == '{"a": "\\u202ex\\u0085é"}'.encode()


@pytest.mark.parametrize(
    "hidden",
    [
        "\u00ad",
        "\u034f",
        "\u17b4",
        "\u206a",
        "\ufffa",
        "\U0001bca0",
        "\U0001d173",
        "\u2060",
        "\u2064",
        "\u3164",
        "\u115f",
        "\uffa0",
        "\u180e",
        "\U000e0041",
        "\U000e007f",
    ],
)
def test_letters_that_show_nothing_are_shown_as_escapes_also_in_json(hidden):
    shown = escape_controls(f"a{hidden}b")
    assert hidden not in shown
    assert shown.startswith("a\\")
    document = msgspec.json.encode({"name": f"a{hidden}b"})
    made = escape_json_controls(document)
    assert hidden.encode() not in made
    assert msgspec.json.decode(made) == {"name": f"a{hidden}b"}


def test_joiners_that_scripts_need_stay():
    assert (
        escape_controls("\u0646\u200c\u0627 \u0915\u094d\u200d\u0937") == "\u0646\u200c\u0627 \u0915\u094d\u200d\u0937"
    )
