"""`ipchain verify`: says whether a certificate is genuine, and what it proves."""

from collections.abc import Mapping
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import Json, flag
from ipchain.report.verification import Verdict, read_limited_bytes, verify_certificate
from ipchain.sentences.catalogue import ENGLISH, parse_language
from ipchain.sentences.visible_text import encode_json_file

EXITS: Final[Mapping[Verdict, Exit]] = {
    "genuine": Exit.SUCCESS,
    "demonstration": Exit.SUCCESS,
    "not-genuine": Exit.FAILURE,
    "unreadable": Exit.USAGE_ERROR,
    "not-proven": Exit.NOT_TESTED,
}

Lang = Annotated[str, flag("--lang", help="The language of the answer: en or zh.")]


def verify(
    file: Annotated[Path, Parameter(help="The certificate file.")],
    /,
    *,
    keys: Annotated[
        Path | None, flag("--keys", help="The consortium file or a keys file, from a source that you trust.")
    ] = None,
    strict: Annotated[
        bool, flag("--strict", help="Exit with 3 if only the issuer vouches for the right's name, as for a division.")
    ] = False,
    lang: Lang = ENGLISH,
    json: Json = False,
) -> Exit:
    """Check a certificate against a consortium's keys, and say what it proves."""
    language = parse_language(lang)
    verification = verify_certificate(read_limited_bytes(file), None if keys is None else read_limited_bytes(keys))
    if json:
        print_json(encode_json_file(verification.as_json(language)))
    else:
        print(verification.text(language))

    exit_code = EXITS[verification.verdict]
    if strict and exit_code is Exit.SUCCESS and not verification.is_name_proven:
        return Exit.NOT_TESTED
    return exit_code
