"""The texts of an archive for people: citations in BibTeX and Citation File Format 1.2.0, and a README."""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from ipchain.report.provenance import Provenance
from ipchain.sentences.visible_text import escape_controls

_TEX: Final = str.maketrans(
    {
        **{sign: f"\\{sign}" for sign in "&%$#_"},
        # BibTeX counts escaped braces too, so a single one would end the entry.
        **{
            sign: f"\\text{name}{{}}"
            for sign, name in zip("{}\\", ("braceleft", "braceright", "backslash"), strict=True)
        },
        **{
            sign: f"\\text{name}{{}}"
            for sign, name in zip("~^<>", ("asciitilde", "asciicircum", "less", "greater"), strict=True)
        },
    }
)


@dataclass(frozen=True, slots=True)
class Citation:
    """What an archive is cited as. `runs` has the provenance of each run by its name."""

    title: str
    authors: tuple[str, ...]
    runs: Mapping[str, Provenance]

    @property
    def date(self) -> str:
        """The day of the newest run."""
        return max(run.began_at for run in self.runs.values())[:10]

    @property
    def builds(self) -> tuple[str, ...]:
        """The builds of ipchain that made the runs."""
        return tuple(dict.fromkeys(map(build_of, self.runs.values())))

    @property
    def note(self) -> str:
        """One line on what the archive holds."""
        return f"Made with {'; '.join(self.builds)}. Simulated, no legal effect"


def build_of(run: Provenance) -> str:
    """Version, commit and digest of the code that made a run."""
    return f"ipchain {run.ipchain}, commit {run.commit or 'unknown'}, code {run.code_sha256[:12]}"


def bibtex(citation: Citation) -> str:
    """One entry. Its key comes from the hashes, so two archives can share a bibliography."""
    newest = max(citation.runs.values(), key=lambda run: run.began_at)
    authors = (f"{{{_tex(name)}}}" if _is_institution(name) else _tex(name) for name in citation.authors)
    fields = {
        "author": " and ".join(authors) or "Anonymous",
        "title": f"{{{_tex(citation.title)}}}",
        "year": _tex(citation.date[:4]),
        "howpublished": "ipchain archive",
        "note": _tex(citation.note),
    }
    key = re.sub(r"[^0-9a-f]", "", newest.trace_sha256 or newest.code_sha256)[:8]
    return f"@misc{{ipchain-{key},\n" + "".join(f"  {name} = {{{text}}},\n" for name, text in fields.items()) + "}\n"


def cff(citation: Citation) -> str:
    """The archive as a data set that refers to the software."""
    lines = [
        "cff-version: 1.2.0",
        "message: If you use these results, please cite them as below.",
        "type: dataset",
        f"title: {_yaml(citation.title)}",
        f"abstract: {_yaml(citation.note + '.')}",
        f"date-released: {_yaml(citation.date)}",
        "authors:",
        *(f"  - name: {_yaml(name)}" for name in citation.authors or ("anonymous",)),
        "references:",
    ]
    for version in sorted({run.ipchain for run in citation.runs.values()}):
        lines += ["  - type: software", "    title: ipchain", f"    version: {_yaml(version)}"]
        lines += ["    authors:", "      - name: The ipchain developers"]
    return "\n".join(lines) + "\n"


def readme(citation: Citation) -> str:
    """How to read and repeat the runs. The authors' text stands in a code block, where it stays text."""
    facts = [citation.title, *citation.authors, "", *citation.builds, ""]
    facts += [f"{name}  {run.trace_sha256 or 'live run, no trace hash'}" for name, run in citation.runs.items()]
    lines = [
        "# Results of ipchain",
        "",
        *(f"    {escape_controls(line)}".rstrip() for line in facts),
        "",
        "Simulated, no legal effect.",
        "Each folder in `runs` has its scenario, inputs and results; open its `report.html`.",
        "To repeat all runs and compare the results, install that version of ipchain and give it the ZIP file:",
        "",
        "    ipchain run FILE.zip",
        "",
        "`requirements.txt` lists the versions of the libraries. `CITATION.bib` and `CITATION.cff` cite this archive.",
    ]
    return "\n".join(lines) + "\n"


def requirements(citation: Citation) -> str:
    """The libraries of the newest run, for `pip install -r`."""
    newest = max(citation.runs.values(), key=lambda run: run.began_at)
    pins = (f"{name}=={version}" for name, version in newest.dependencies.items())
    return "".join(f"{pin}\n" for pin in pins if re.fullmatch(r"\w[\w.-]*==\d[\w.+!]*", pin, re.ASCII))


def _is_institution(name: str) -> bool:
    """True if BibTeX would take the name apart wrongly."""
    return "and" in name.casefold().split() or name.count(",") > 1


def _tex(text: str) -> str:
    return escape_controls(" ".join(text.split())).translate(_TEX)


def _yaml(text: str) -> str:
    return json.dumps(escape_controls(text), ensure_ascii=False)
