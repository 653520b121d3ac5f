"""`ipchain certify`: write certificates to files, from a run or a running office."""

import shlex
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit, strongest
from ipchain.cli.json_output import print_json
from ipchain.cli.options import Force, Json, flag
from ipchain.cli.verify import EXITS, Lang
from ipchain.report.certificate_files import write_certificates
from ipchain.report.verification import say
from ipchain.sentences.catalogue import ENGLISH, language_of
from ipchain.sentences.visible_text import as_json, escape_controls

_HERE: Final = Path()


def certify(
    source: Annotated[str, Parameter(help="A scenario, the folder of a run, or the folder of a running office.")],
    /,
    *,
    right: Annotated[str, flag("--right", help="Certify its newest entry; else what the 'certify' steps issued.")] = "",
    office: Annotated[str, flag("--office", help="The issuer in a run; else the office of origin.")] = "",
    goods: Annotated[str, flag("--goods", help="Certify this batch of goods under the right.")] = "",
    out: Annotated[Path, flag("--out", "-o", help="The folder for the files.")] = _HERE,
    force: Force = False,
    lang: Lang = ENGLISH,
    json: Json = False,
) -> Exit:
    """Write certificates with Ed25519 signatures. A run is played again for that."""
    language = language_of(lang)
    written = write_certificates(source, out, right=right, office=office, goods=goods, force=force)
    if json:
        rows = [
            {"path": str(one.path), "keys_path": str(one.keys_path)} | one.verification.as_json(language)
            for one in written
        ]
        print_json(as_json(rows))
    for one in () if json else written:
        command = shlex.join(["ipchain", "verify", str(one.path), "--keys", str(one.keys_path)])
        print(say("wrote", path=escape_controls(str(one.path))).text(language))
        print(f"  {one.verification.headline.text(language)}")
        if one.verification.is_proof:
            print(f"  {say('own-keys', path=escape_controls(str(one.keys_path))).text(language)}")
        print(f"  {escape_controls(command)}")
    return strongest(EXITS[one.verification.verdict] for one in written)
