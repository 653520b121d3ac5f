"""Hold the import of offices' real XML files against a second, plain parse of each.

    python -m tests.campaigns.real_xml FOLDER

FOLDER holds checkouts of the repositories in `FILES`, each under its name. The second parse uses ElementTree and shares
no code with the reader. It compares number, status, dates, owners and classes.
Exit code 1: a record is missing without a word, or is taken with other values.
"""

import sys
import zipfile
from datetime import date
from pathlib import Path
from xml.etree import ElementTree as ET

from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.data.offices import load_profile


def texts(element, path):
    return [text for one in element.iterfind(path) if (text := "".join(one.itertext()).strip())]


def first(element, path):
    return next(iter(texts(element, path)), "")


def day(*written):
    """The earliest."""
    digits = min((text.replace("-", "")[:8] for text in written if text), default="")
    return date(int(digits[:4]), int(digits[4:6]), int(digits[6:])) if digits else None


def highest(parties, rank, name):
    top = max(map(rank, parties))
    return [first(party, name) for party in parties if rank(party) == top]


def common(right, number, status, owners, classes=()):
    return {
        "number": first(right, number), "status": first(right, status), "owners": owners,
        "filed": day(first(right, "ApplicationDate")), "registered": day(first(right, "RegistrationDate")),
        "expires": day(first(right, "ExpiryDate")), "published": day(*texts(right, "*/Publication/PublicationDate")),
        "classes": sorted(set(map(int, classes))),
    }  # fmt: skip


def tsdr_96(root):
    for mark in root.iter("Trademark"):
        owners = highest(mark.findall("*/Applicant"), lambda one: int(*one.attrib.values()), ".//EntityName")
        classes = texts(mark, ".//GoodsServicesClassification[ClassificationKindCode='Nice']/ClassNumber")
        yield common(mark, "ApplicationNumber/ApplicationNumberText", "MarkCurrentStatusCode", owners, classes)


def st_66(root):
    parties = root.findall(".//ApplicantDetails/Applicant")
    for mark in root.iterfind(".//TradeMarkDetails/TradeMark"):
        owners = texts(mark, "ApplicantDetails/ApplicantKey/Identifier")
        if parties:
            owners = highest(parties, lambda one: first(one, ".//PartyTypeCode"), ".//FreeFormatNameLine")
        classes = texts(mark, "GoodsServicesDetails//ClassNumber")
        yield common(mark, "ApplicationNumber", "MarkCurrentStatusCode", owners, classes)


def euipo_designs(root):
    for design in root.iterfind(".//Design[@operationCode='Insert']"):
        owners = texts(design, "ApplicantDetails/Applicant/ApplicantIdentifier")
        found = common(design, "DesignIdentifier", "DesignCurrentStatusCode", owners)
        yield found | {"published": day(first(design, "PublicationDate"))}


def dpma_design(root):
    for design in root.iter("Design"):
        found = common(design, "DesignIdentifier", ".//DesignStatus", texts(design, "ApplicantDetails//Name"))
        days = {"filed": first(root, ".//DesignApplicationDate"), "expires": first(design, ".//CancellationDate")}
        yield found | {name: day(text) for name, text in days.items()}


def case_files(root):
    for case in root.iter("case-file"):
        owners = highest(case.findall("*/case-file-owner"), lambda one: int(first(one, "party-type")), "party-name")
        classes = texts(case, "*/classification[status-code='6']/international-code")
        days = {"filed": "filing", "registered": "registration", "published": "published-for-opposition"}
        found = common(case, "serial-number", "case-file-header/status-code", owners, classes)
        yield found | {name: day(first(case, f"case-file-header/{tag}-date")) for name, tag in days.items()}


def patents(root):
    for data in root.iter("bibliographic-data"):
        owners = texts(data.find("parties/applicants"), "applicant/addressbook/name")
        found = common(data, "application-reference/*/doc-number", "office-specific-bib-data/status", owners)
        yield found | {
            "status": (data.get("status") and first(root, ".//ep-patent-status")) or found["status"],
            "filed": day(first(data, "application-reference/*/date")),
            "published": day(*texts(data, ".//date-of-first-publication"), *texts(data, "*/*[kind='A1']/date")),
            "registered": day(*texts(data, "publication-reference/*[kind='B1']/date")),
        }


FILES = (
    ("Plumage-py/tests/testfiles/rn2178784-ST-962.2.1.xml", "US", tsdr_96),  # github.com/codingatty
    ("Plumage-py/tests/testfiles/sn76044902.xml", "US", st_66),
    ("Plumage-py/tests/testfiles/sn76044902.zip", "US", st_66),
    ("uspto-monal/tests/fixtures/api/sample_day.zip", "US", case_files),  # hmesfin
    ("trademarks/priv/repo/seed.zip", "US", case_files),  # mkreyman
    ("euipo/parser/data/trademarks", "EM", st_66),  # siggibk
    ("euipo/parser/data/designs", "EM", euipo_designs),
    ("dpma-connect-plus/testdata/trademark_info.xml", "DE", st_66),  # patent-dev
    ("dpma-connect-plus/testdata/design_info.xml", "DE", dpma_design),
    ("dpma-connect-plus/testdata/patent_info.xml", "DE", patents),
    ("epo-ops/demo/examples/get_register_biblio/response.xml", "EP", patents),  # patent-dev
)


def roots(paths):
    for path in paths:
        archive = zipfile.ZipFile(path) if path.suffix == ".zip" else None
        inner = [archive.read(name) for name in archive.namelist() if name.endswith(".xml")] if archive else ()
        for raw in inner or (path.read_bytes(),):
            root = ET.fromstring(raw)
            for element in root.iter():
                element.tag = element.tag.rpartition("}")[2]
            yield root


def differences(path, office, parse):
    paths = sorted(path.rglob("*.xml")) or [path]
    files = [(one.name, one.read_bytes()) for one in paths]
    reading = read_register(
        files, Hints(), build_office_law(load_profile(office).legal), date(2026, 12, 1), office=office
    )
    taken, refused = ({one.number: one for one in group} for group in (reading.imported, reading.refused))
    expected = [record for root in roots(paths) for record in parse(root)]
    wrong = [f"{number}: not in the file" for number in taken.keys() - {record["number"] for record in expected}]
    for record in expected:
        number = record["number"]
        if number in taken:
            read = {name: getattr(taken[number], name) for name in record}
            read |= {name: list(read[name]) for name in ("owners", "classes")}
            wrong += [f"{number}: {name} {read[name]}, not {so}" for name, so in record.items() if read[name] != so]
        elif number not in refused or record["owners"]:
            wrong.append(f"{number}: not taken")
    states = sorted({f"{one.status} = {one.state}" for one in reading.imported})
    print(
        f"{path.name}: {len(expected)} records, {len(taken)} taken, {len(refused)} name no owner, {len(wrong)} differ"
    )
    print(*(f"    {line}" for line in (*wrong[:10], *states, *reading.notes)), sep="\n")
    return len(wrong)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    sys.exit(int(sum(differences(Path(sys.argv[1], name), office, parse) for name, office, parse in FILES) > 0))
