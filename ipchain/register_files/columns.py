"""Recognises which field a column of a register holds, by the column's name in any of several languages.

Names are compared without case, accents, punctuation, stop words and word order, so `Date of filing` is `filing_date`.
Each field has groups of comma-separated names. Earlier groups win over later ones: a holder over an applicant.

Sources: the data releases of the UK, Australian, French and US offices, WIPO ST.96, and the INID codes of ST.60 (the
standard numbers of bibliographic data). Names in other languages are their usual translations.
"""

# ruff: noqa: ISC004, RUF001 - lists of names, some in Russian

import re
from collections.abc import Mapping
from functools import cache, lru_cache
from typing import Final, NamedTuple

from ipchain.foundation.spelling import strip_accents
from ipchain.register_files.delimited import split_header_words

DATE_FIELDS: Final = ("filed", "published", "registered", "expires", "ended", "licence_start", "licence_end")
POSSIBLE_DATE_FIELDS: Final = (*DATE_FIELDS, "extension")
LIST_FIELDS: Final = frozenset({"owner", "classes", "territory", "licence_territory", "parent_filed"})
"""Fields that collect the values of several columns, such as `Owner 1` and `Owner 2`."""

_COLUMN_NAMES_BY_FIELD: Final[Mapping[str, tuple[str, ...]]] = {
    "number": (
        "application number, application number text, serial number, serial, filing number, file number, 210, "
        "numéro de dépôt, numéro de demande, numéro national, acta, número de acta, número de solicitud, expediente, "
        "número de expediente, Aktenzeichen, Anmeldenummer, numero domanda, número do pedido, número do processo, "
        "номер заявки, 申请号, 申请/注册号, 申請號, 出願番号, shutugan_no, 출원번호, application serial number, "
        "US serial number, trade mark application number, patent application number, application/serial number, "
        "INID 21, numéro de la demande, número solicitud, nro expediente, Aktenzeichen/Registernummer, "
        "numero della domanda, aanvraagnummer, depotnummer, søknadsnummer, ansökningsnummer, hakemusnumero, "
        "numer zgłoszenia, başvuru numarası, 专利申请号, 商标申请号, 注册号/申请号, 申请号/注册号, 申請案號, "
        "出願番号/登録番号, 出願番号/登録番号/国際登録番号",
        "trade mark number, mark number, IP number, patent number, design number, numéro de marque, número de marca, "
        "商标号, ST13 application number, ST13, patent id, official number, numéro du brevet, número de patente, "
        "номер патента, 专利号, 特許番号, processo, solicitud",
        "number",
        "application id, basic patent number",
        "publication number, document number, display key, INID 11, numéro de publication, número de publicación, "
        "Veröffentlichungsnummer, 公开号, 公开(公告)号, 文献番号",
    ),
    "registration_number": (
        "registration number, international registration number, IR number, grant number, 111, "
        "numéro d'enregistrement, número de registro, Registernummer, numero registrazione, номер регистрации, "
        "номер государственной регистрации, регистрационный номер, номер свидетельства, 注册号, 商标注册号, 註冊號, "
        "登録番号, toroku_no, 등록번호",
        "US registration number, trade mark registration number, certificate number, int reg number, "
        "numero di registrazione, número do registro, Registrierungsnummer, inschrijvingsnummer, registreringsnummer, "
        "註冊/審定號, 注册证号",
    ),
    "kind": (
        "IP right type, kind of right, type of right, IP type, type de droit, Schutzrechtsart, tipo de derecho",
        "right type, IP right, matter type, case type, 专利类型",
    ),
    "office": (
        "office, office code, registration office code, IP office, trade mark office, jurisdiction, Amt, oficina, "
        "ведомство",
        "filing office, authority, patent office, office de dépôt, 受理局",
    ),
    "words": (
        "mark text, trade mark text, trade mark name, mark name, mark verbal element text, verbal element, word mark, "
        "words, wording, mark_id_char, mark identification, literal element, description value, nom de la marque, "
        "denominación, nombre de la marca, Wiedergabe der Marke, Markentext, Markenname, Markendarstellung, "
        "denominazione, словесное обозначение, словесный элемент, 商标名称, 商標名稱, 商标名, 상표명, 541, "
        "invention title, design title",
        "mark literal elements, mark verbal element, trade mark words, word mark text, patent title, "
        "application title, title of invention, product indication, indication of product, program name, INID 54, "
        "signo, nome da marca, elemento nominativo, Bezeichnung, название, название изобретения, 专利名称, 发明名称, "
        "発明の名称, 商標(検索用), 발명의명칭, 상표명칭, 品牌名称, 意匠に係る物品",
        "mark, marque, marca, Marke, marchio, товарный знак, 商标, 商標, brand, brand name, sign, 540, merk, varemerke",
        "title, titre, título, titolo, Titel, short title, English title, 标题",
    ),
    "words_type": ("description type",),
    "status": (
        "status, current status, legal status, mark status, trade mark status, application status, "
        "status description, status_code_desc, mark current status code, mark current status, "
        "design current status code, statut, statut actuel, statut de la marque, état, estado, estado actual, "
        "situación, Aktenzustand, Verfahrensstand, stato, stato domanda, situação, статус, правовой статус, "
        "состояние, 商标状态, 法律状态, 当前状态, 状态, ステータス, 상태, "
        "無效/撤銷原因(分割註記)",
        "case status, matter status, patent status, design status, registration status, IP right status, "
        "current legal status, simple legal status, status text, application status description, statut juridique, "
        "estatus, estado del expediente, Rechtsstand, Marken-Status, 当前法律状态, 案件状态, 专利状态, 법적상태, "
        "행정상태",
        "status code, cfh_status_cd, application status code, CIPO status code, live/dead, live/dead indicator, 案由",
    ),
    "filed": (
        "filed, filed on, date filed, filing date, application date, lodgement date, 220, date de dépôt, "
        "fecha de presentación, fecha de solicitud, Anmeldetag, Anmeldedatum, data deposito, data do pedido, "
        "дата подачи заявки, дата подачи, 申请日期, 申请日, 申請日期, 出願日, shutugan_bi, 출원일, 출원일자",
        "file date, application filing date, application filed, filing/creation date, date of application, INID 22, "
        "date de la demande, fecha de depósito, fecha presentación, data di deposito, data da apresentação, "
        "depotdatum, 申請日, 申请时间, 出願日/国際登録日(事後指定日)",
        "date of designation",
    ),
    "published": (
        "published, published on, publication date, published for opposition date, date de publication, "
        "fecha de publicación, Veröffentlichungstag, Tag der Veröffentlichung, data pubblicazione, дата публикации, "
        "初审公告日期, 442",
        "date published, advertised date, advertisement date, Offenlegungstag, 公开日, 公开(公告)日, 公告日, 공고일자",
    ),
    "registered": (
        "registered, registered on, date registered, registration date, gained registration status date, grant date, "
        "granted, 151, date d'enregistrement, fecha de registro, fecha de concesión, Eintragungstag, "
        "Tag der Eintragung, Eintragungsdatum, data registrazione, data de concessão, дата регистрации, "
        "дата государственной регистрации, 注册日期, 註冊日期, 登録日, toroku_bi, 등록일, 등록일자",
        "issue date, date issued, date granted, granted on, patent date, sealing date, entered on register, "
        "date of entry in register, date de délivrance, fecha de otorgamiento, Erteilungstag, data di registrazione, "
        "data da concessão, 授权日, 授权公告日, 注册日, 注册时间",
        "protected, 注册公告日期, 註冊公告日, 註冊公告日(卷期)",
    ),
    "expires": (
        "expires, expires on, expiry, expiry date, expiration, expiration date, renewal due date, renewal due, "
        "next renewal date, next renewal, valid until, 181, date d'expiration, date d'échéance, échéance, "
        "vencimiento, fecha de vencimiento, vigencia, Schutzendedatum, Schutzende, Ablaufdatum, data scadenza, "
        "scadenza, дата истечения срока действия, дата истечения срока действия регистрации, срок действия, "
        "дата истечения срока действия исключительного права, 有效期, 有效期至, 专用权期限, 存続期間満了日",
        "exp date, expiry due, expected expiry date, date of expiry, renewal deadline, next renewal due, "
        "next renewal due date, valid to, valid upto, protection end date, fecha de caducidad, fecha de vigencia, "
        "data de vigência, vervaldatum, 到期日, 到期日期, 有效期截止日, 专用期限, 專用期限, 存続期間満了, "
        "존속기간만료일",
        "renewal date, date de renouvellement, fecha de renovación",
    ),
    "ended": (
        "expired, deemed retired date, termination date, cancellation date, reg_cancel_dt",
        "abandonment date, abandon_dt, date abandoned, cancelled date, lapse date, ceased date",
    ),
    "owner": (
        "current owner, current owner name, current holder, current proprietor, current assignee, last listed owner, "
        "titulaire actuel, 当前权利人, 当前专利权人, 최종권리자, DEPOTIT",
        "owner, owner name, registered owner, holder, holder name, proprietor, proprietor name, registrant, own_name, "
        "party name, 732, titulaire, nom du titulaire, titular, nombre del titular, Inhaber, Markeninhaber, "
        "Anmelder/Inhaber, titolare, правообладатель, 注册人, 权利人, 商标权人, 権利者, 권리자",
        "owner full text, trade mark owner, patent owner, record owner, owner of record, legal owner, right holder, "
        "registration rightholder name, "
        "rights holder, right holder name, patent holder, patentee, assignee, assignee name, assignee organization, "
        "registrant name, owner/applicant, holder/applicant, applicant/proprietor, assignee/applicant, INID 73, "
        "propriétaire, propietario, nome do titular, Patentinhaber, houder, innehaver, патентообладатель, 专利权人, "
        "申请(专利权)人, 注册人名称, 商標權人, 出願人/権利者, 出願人/権利者/名義人, 持有人",
        "applicant, applicant name, 731, déposant, nom du déposant, solicitante, Anmelder, richiedente, requerente, "
        "заявитель, 申请人, 申请人名称, 申請人, 出願人, shutugannin, 출원인, original assignee, first applicant name, "
        "INID 71, demandeur, nombre del solicitante, depositante, 申请人名称(中文)",
    ),
    "share": ("share, shares, owner share, ownership share, quote-part, Anteil, cuota, доля, 份额, 持分",),
    "priority_date": ("priority date, earliest priority date, date de priorité, Prioritätstag, 优先权日, 優先日",),
    "role": ("party role category", "party role, role, rôle, rol, Rolle, роль"),
    "owner_rank": ("own_type_cd, party type code",),
    "current": ("is current, current",),
    "until": ("effective to date",),
    "country": (
        "owner country, holder country, owner country code, applicant country, applicant country code, "
        "address country code, own_addr_country_cd, pays du titulaire, país del titular, right holder country code, "
        "assignee country, proprietor country, owner nationality, applicant nationality",
        "country, country code, pays, país, Land, paese, страна, 国家",
    ),
    "classes": (
        "class, class number, Nice class, Nice classification, Nice classification code, Nice, Nice Cl, NCL, "
        "international class, intl class, intl_class_cd, class code, 511, classe, classe de Nice, "
        "classification de Nice, clase, clase de Niza, Klasse, Klassen, Nizza-Klassen, Nizzaklassen, Nizza Klasse, "
        "classi, classi di Nizza, класс, классы, МКТУ, классы МКТУ, класс МКТУ, 国际分类, 商标分类, 类别, 國際分類, "
        "good classification code, "
        "区分, int class, international classification, international class code, Nice class number, "
        "trade mark class, goods and services class, classe Nice, clasificación de Niza, Nizza-Klassifikation, "
        "classificazione di Nizza, 商标类别, 国际分类号, 类号, 상품분류, Niza class, 尼斯分类, 商品類別",
        "classification",
    ),
    "class_system": ("classification system, classification kind code",),
    "territory": (
        "territory, designations, designated countries, designated offices, designated country code, territoire, "
        "pays désignés, territorio, территория, designated territory, designated states, "
        "designated contracting parties",
    ),
    "licensee": ("licensee, licensee name, licencié, licenciatario, Lizenznehmer, licenziatario, лицензиат, 被许可人",),
    "exclusive": (
        "exclusive, exclusive licence, licence type, licence kind, licence category, type de licence, "
        "tipo de licencia, Lizenzart, вид лицензии, 许可类型",
    ),
    "licence_start": ("licence start, licence start date, licence from, licensed from, licence date, Lizenzbeginn",),
    "licence_end": ("licence end, licence end date, licence until, licensed until, licence expiry, Lizenzende",),
    "licence_territory": ("licence territory",),
    "licence_status": ("licence status, statut de la licence, estado de la licencia, Lizenzstatus, 许可状态",),
}

CONTEXT_DEPENDENT_NAMES: Final[Mapping[str, tuple[str, ...]]] = {
    "number or words": ("trade mark",),
    "owner or words": ("name, nom, nombre, nome, наименование, 名称",),
    "kind or nothing": ("kind, type, tipo, Art",),
    "number or nothing": ("id",),
    "classes or nothing": ("goods and services, goods/services",),
    "in force or nothing": ("actual, active, is active, live, alive, in force",),
    "last renewal": ("renewal_dt",),
    "docket": ("docket, docket number, matter, matter number, matter id, our ref, our reference, case ref",),
    "patent": ("inventor, inventor name, inventor/author, IPC, IPC class, CPC, inventeur, Erfinder, 发明人, 発明者",),
    "design": ("Locarno, Locarno class, Locarno classification",),
}
"""Names whose meaning depends on the other columns or on the values, and names that only show the kind of table."""

_SYNONYMS: Final = {
    **dict.fromkeys(("no", "nr", "num", "n", "nro", "numero", "nummer", "номер"), "number"),
    **dict.fromkeys(("app", "appl", "appln"), "application"),
    "dt": "date", "reg": "registration", "tm": "trademark", "license": "licence", "classes": "class", "classe": "class",
    "clases": "clase", "owners": "owner", "holders": "holder", "applicants": "applicant", "names": "name",
    "licensees": "licensee", "titulaires": "titulaire", "deposants": "deposant", "titulares": "titular",
    "territories": "territory", "inventors": "inventor", "assignees": "assignee", "proprietors": "proprietor",
    "patentees": "patentee", "registrants": "registrant", "regn": "registration", "ser": "serial", "pat": "patent",
    "pub": "publication", "appn": "application", "numbers": "number",
}  # fmt: skip
_STOP_WORDS: Final = frozenset({"of", "the", "de", "d", "du", "la", "del", "der", "di", "do", "s"})
_FORMAT_REMARK: Final = re.compile(
    r"[(\[]\s*(?:[dmyjatДМГ./ -]{6,10}|n|es|nizza|nice|niza|text|iso|utc)\s*[)\]]", re.IGNORECASE
)
_EDITED_MARKER: Final = re.compile(
    r"(?<![a-z])(?:(?:standardi|normali|harmoni|optimi)[sz]ed|disambig(?:uated)?|cleaned|raw|dwpi)(?![a-z])",
    re.IGNORECASE,
)
"""What search tools add to the name of a column that they have edited."""
_LANGUAGE_SEPARATOR: Final = re.compile(r" - |[/|\n(]|(?<=[\u4e00-\u9fff]) *(?=[A-Za-z])")
_INID: Final = re.compile(r"\s*[(\[]\s*(\d{2,3})\s*[)\]]")


class ColumnMeaning(NamedTuple):
    """A field, or a key of `CONTEXT_DEPENDENT_NAMES`.

    Of two columns for one field, the one with the lower rank is used.
    """

    field: str
    rank: int


@lru_cache(maxsize=4096)
def find_column_meaning(name: str) -> ColumnMeaning | None:
    """Return what a column or XML element of this name usually holds; None if the name is unknown."""
    if len(name) > 200:
        return None

    spellings = [_FORMAT_REMARK.sub(" ", _INID.sub(" ", name))]
    if inid := _INID.match(name):
        spellings += [inid[1], f"INID {inid[1]}"]
    for spelling in spellings:
        for key in _build_lookup_keys(spelling):
            if key in _index_meanings():
                return _index_meanings()[key]

    # A column that a search tool has edited ranks below the original.
    unedited_name = _EDITED_MARKER.sub("", name)
    if unedited_name != name:
        meaning = find_column_meaning(unedited_name)
        return meaning and meaning._replace(rank=meaning.rank + 10)

    # A heading in two languages is recognised if both halves mean the same field.
    half_meanings = [find_column_meaning(half) for half in _LANGUAGE_SEPARATOR.split(name, 1) if half != name]
    first, second = half_meanings or (None, None)
    if first and second and first.field == second.field:
        return first
    return None


def normalise_words(text: str) -> str:
    """Return the words of a text in lower case, without accents and punctuation."""
    return " ".join(re.findall(r"[^\W_]+", strip_accents(text).casefold()))


def _build_lookup_keys(name: str) -> tuple[str, ...]:
    """Build two keys for a name: its words run together, and its canonical words in sorted order."""
    words = split_header_words(strip_accents(name.replace("#", " no ").replace("№", " no ")))
    if not words:
        return ()
    canonical_text = " ".join(_SYNONYMS.get(word, word) for word in words if word not in _STOP_WORDS)
    canonical_words = canonical_text.replace("trade mark", "trademark").split()
    return "".join(words), " ".join(sorted(canonical_words))


@cache
def _index_meanings() -> dict[str, ColumnMeaning]:
    return {
        key: ColumnMeaning(field, rank)
        for field, groups in (*_COLUMN_NAMES_BY_FIELD.items(), *CONTEXT_DEPENDENT_NAMES.items())
        for rank, names in enumerate(groups)
        for name in names.split(", ")
        for key in _build_lookup_keys(name)
    }
