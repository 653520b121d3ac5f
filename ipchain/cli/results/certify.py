"""`ipchain certify`: write certificates to files, from a run or a running office."""

import shlex
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter
from msgspec import to_builtins

from ipchain.cli.diagnostics import print_warnings
from ipchain.cli.exit_codes import Exit, pick_most_severe
from ipchain.cli.json_output import print_json
from ipchain.cli.options import Force, Json, RequireCurrent, RunsFolder, flag
from ipchain.cli.results.verify import EXITS, Lang
from ipchain.report.run_lookup import DEFAULT_RUNS, resolve_run_name
from ipchain.report.verification import say
from ipchain.sentences.catalogue import ENGLISH, parse_language
from ipchain.sentences.visible_text import encode_json_file, escape_controls

_CURRENT_FOLDER: Final = Path()


def certify(
    source: Annotated[str, Parameter(help="A scenario, a run such as latest, or the folder of a running office.")],
    /,
    *,
    right: Annotated[str, flag("--right", help="Certify its newest entry; else what the 'certify' steps issued.")] = "",
    office: Annotated[str, flag("--office", help="The issuer in a run; else the office of origin.")] = "",
    goods: Annotated[str, flag("--goods", help="Certify this batch of goods under the right.")] = "",
    out: Annotated[Path, flag("--out", "-o", help="The folder for the files.")] = _CURRENT_FOLDER,
    force: Force = False,
    runs: RunsFolder = DEFAULT_RUNS,
    lang: Lang = ENGLISH,
    json: Json = False,
    require_current: RequireCurrent = False,
) -> Exit:
    """Write certificates with Ed25519 signatures. A run is repeated for that, and must give the same ledger."""
    from ipchain.report.certificate_files import write_certificates  # noqa: PLC0415 - not for --help

    language = parse_language(lang)
    source = resolve_run_name(source, runs)
    certificates = write_certificates(
        source,
        out,
        right=right,
        office=office,
        goods=goods,
        force=force,
        require_current=require_current,
        on_advice=print_warnings,
    )

    if json:
        rows = []
        for certificate in certificates:
            paths = {"path": str(certificate.path), "keys_path": str(certificate.keys_path)}
            row = paths | certificate.verification.as_json(language)
            if certificate.freshness is not None:
                row["freshness"] = to_builtins(certificate.freshness)
            rows.append(row)
        print_json(encode_json_file(rows))
    else:
        for certificate in certificates:
            path = str(certificate.path)
            keys_path = str(certificate.keys_path)
            print(say("wrote", path=escape_controls(path)).text(language))
            print(f"  {certificate.verification.headline.text(language)}")
            if certificate.freshness is not None:
                print(f"  {certificate.freshness.describe(certificate.issuer).text(language)}")
            if certificate.verification.is_proof:
                print(f"  {say('own-keys', path=escape_controls(keys_path)).text(language)}")
            verify_command = shlex.join(["ipchain", "verify", path, "--keys", keys_path])
            print(f"  {escape_controls(verify_command)}")

    return pick_most_severe(EXITS[certificate.verification.verdict] for certificate in certificates)
