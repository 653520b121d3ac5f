"""Map the status words of offices to life-cycle states, and their words for a right to its kind.

The states are named as for a trade mark; `translate_state` translates them for other kinds. A word that has several
meanings, or none in the life cycle, is not guessed.

Sources: the data releases of the UK, Australian, French and US offices, and WIPO ST.96. Words in other languages are
their usual translations.
"""

import re
from collections import ChainMap
from collections.abc import Mapping
from typing import Final

from ipchain.register_files.columns import normalise_words
from ipchain.register_files.records import NO_STATE, STATES
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES
from ipchain.rights.office_law.legal_profile import Kind

NOT_IN_FORCE: Final = "not in force"
"""The status of a right that has ended, where its file does not say how."""

PENDING_STATES: Final = frozenset(("filed", "examination", "published"))
GRANTED_STATES: Final = frozenset(("registered", "in-force"))
"""The states of a right before and after its grant, while it is neither opposed nor challenged."""

_WORDS_BY_STATE: Final[Mapping[str, str]] = {
    "filed": (
        "application received, application filed, pre-publication, examination, under examination, pending, applied, "
        "déposée, demande déposée, demande non publiée, en examen, solicitada, presentada, en trámite, angemeldet, "
        "Anmeldung eingegangen, depositata, depositato, in esame, in lavorazione, заявка подана, на рассмотрении, "
        "экспертиза, 申请中, 商标申请中, 待审, 待审中, 等待实质审查, 审查中, 出願中, 審査中, application pending, "
        "pending application, new application, application submitted, submitted, lodged, awaiting examination, "
        "in examination, being examined, examined, application under examination, filing date accorded, "
        "classification checked, formalities check, formalities chk pass, formalized, searched, office action, "
        "office action issued, objected, marked for exam, exam report issued, allowed, notice of allowance, "
        "patent pending, en cours d'examen, en instance, en estudio, em exame, depositado, aguardando exame de mérito, "
        "anhängig, in Prüfung, 受理, 已受理, 实质审查, 实质审查的生效, 审中, 驳回复审中, 係属, 審査待ち, 출원, 심사중, "
        "申請案"
    ),
    "published": (
        "application published, advertised, published for opposition, demande publiée, publiée, publicada, "
        "veröffentlicht, Anmeldung veröffentlicht, pubblicata, pubblicato, заявка опубликована, 初审公告, 已初审, "
        "初步审定, application published for opposition, accepted and advertised, advertised bef acc, "
        "opposition period, offengelegt, publicado, aguardando prazo de apresentação de oposição, 公开, 初审公告中, "
        "公開, 공고, 공개"
    ),
    "opposed": (
        "application opposed, opposition pending, opposition, en opposition, en oposición, con oposición, "
        "in opposizione, opposta, 异议中, under opposition, opposition filed, application opposition pending, 异议, "
        "이의신청"
    ),
    "registered": (
        "registration published, protected, renewed, registration renewed, granted, in force, marque enregistrée, "
        "marque renouvelée, enregistrée, renouvelée, en vigueur, registrada, registrado, concedida, concedido, "
        "renovada, vigente, en vigor, eingetragen, Marke eingetragen, verlängert, registrata, registrato, concessa, "
        "concesso, rinnovata, rinnovato, действует, действующий, зарегистрирован, зарегистрировано, зарегистрирована, "
        "已注册, 商标已注册, 注册, 有效, 已续展, 登録, 存続, 등록, registered and renewed, issued, issued and active, "
        "patented, patented case, patent granted, grant, sealed, certified, valid, protection granted, "
        "design registered, registered and fully published, registered and subject to deferment, enregistré, délivré, "
        "erteilt, in Kraft, in vigore, registro de marca em vigor, em vigor, otorgada, otorgado, registrert, "
        "registrerad, registreret, rekisteröity, ingeschreven, 授权, 已授权, 专利权维持, 专利权有效, 核准注册, 註冊, "
        "已註冊, 登録済, 権利存続中, 註冊案, 注册商标, renouvellement demandé"
    ),
    "challenged": (
        "revocation proceeding pending, invalidity proceeding pending, revocation or invalidity proceeding pending, "
        "cancellation pending, registration cancellation pending, registration opposed, Widerspruchsverfahren läuft, "
        "invalidity pending, revocation pending, cancellation proceeding pending, Löschungsverfahren läuft, "
        "撤销/无效宣告申请审查中, 无效宣告中"
    ),
    "in-grace": (
        "grace period, in grace period, in grace, grace, renewal possible, expired renewal possible, "
        "registered: expired renewal possible, 宽展期"
    ),
    "expired": (
        "ceased, registration expired, not renewed, marque expirée, expirée, caducada, caducado, vencida, vencido, "
        "expirada, abgelaufen, Schutzdauer abgelaufen, scaduta, scaduto, истек, срок действия истек, 已过期, 过期, "
        "期满未续展, 已到期, 満了, patent expired, term expired, expired fee related, removed not renewed, "
        "no longer in force, not in force, expiré, extinto, extinta, registro de marca extinto, decaduta, decaduto, "
        "erloschen, прекратил действие, 届满, 期限届满, 未缴年费, 专利权终止, 权利终止, 已失效, 消滅, 소멸, "
        "到期消滅, design lapsed, design expired"
    ),
    "refused": (
        "rejected, application refused, ex_parte_refused, inter_partes_refused, demande totalement rejetée, "
        "demande irrecevable, demande irrecevable après publication, rejetée, refusée, denegada, denegado, rechazada, "
        "zurückgewiesen, Anmeldung zurückgewiesen, rifiutata, rifiutato, respinta, respinto, отказ, отказано, "
        "отказ в регистрации, 驳回, 已驳回, 不予注册, 拒絶, finally refused, rejeté, refusé, negada, indeferido, "
        "pedido de registro de marca indeferido, 不予受理, 거절, 核駁, 核駁案, 撤銷審定"
    ),
    "withdrawn": (
        "application withdrawn, abandoned, marque ayant fait l'objet d'un retrait total, retirée, retirada, desistida, "
        "abandonada, zurückgenommen, Anmeldung zurückgenommen, ritirata, ritirato, отозвана, заявка отозвана, 撤回, "
        "已撤回, 取下, application abandoned, deemed withdrawn, deemed abandoned, deemed to be withdrawn, "
        "application deemed to be withdrawn, treated as withdrawn, abandonnée, retiré, abandonado, desistido, "
        "arquivado, gilt als zurückgenommen, 视为撤回, 视为放弃, 취하, 포기"
    ),
    "surrendered": (
        "registration surrendered, marque ayant fait l'objet d'une renonciation totale, renoncée, renunciada, "
        "Verzicht, verzichtet, rinunciata, rinunciato, 注销, 已注销, renounced, design surrendered, "
        "voluntarily surrendered, 自請撤銷"
    ),
    "cancelled": (
        "canceled, registration cancelled, revoked, invalidated, marque annulée, annulée, marque déchue, anulada, "
        "cancelada, cancelado, nula, nichtig, annullata, annullato, nulla, аннулирован, аннулирована, 撤销, 已撤销, "
        "宣告无效, expunged, annulled, declared invalid, design declared invalid, patent revoked, radiée, révoqué, "
        "widerrufen, revocata, revocado, 全部无效, 무효, 취소, 撤銷註冊, 廢止註冊, 處分撤銷"
    ),
}
_STATE_BY_WORD: Final = {normalise_words(state): state for state in STATES} | {
    normalise_words(word): state for state, words in _WORDS_BY_STATE.items() for word in words.split(", ")
}

_US_CODES: Final = {
    "filed": (
        "410 413 616 620 630 631 638 640-661 663-668 672 680-682 688-690 692-694 715 718-722 724 725 730-734 740 "
        "744-746 748 752 753 756 757 760 762-766 771 772 794 803 804 806-825 969 973"
    ),
    "published": "686 773 775 777 802",
    "opposed": "774 779 801",
    "registered": "624 625 700-708 717 739 778 780 800",
    "challenged": "790",
    "expired": "900",
    "refused": "901",
    "withdrawn": "402 411 412 416 600-610 612 614 618 622 632 968",
    "cancelled": "400 401 403-406 414 415 417 626 709-714 781-783",
}
"""From the USPTO's table of trade mark status codes of 2023-06-20. A code is live or dead here as it is there."""

_OFFICE_WORDS: Final[Mapping[str, dict[str, str]]] = {
    # In Australia, publication comes before examination, and `lapsed` is said of an application.
    "AU": {"published": "filed", "accepted": "published", "lapsed": "withdrawn", "removed": "expired"},
    "US": {
        str(code): state
        for state, spans in _US_CODES.items()
        for span in spans.split()
        for code in range(int(span[:3]), int(span[-3:]) + 1)
    },
}
_PATENT_WORDS: Final = dict.fromkeys(("lapsed", "inactive", "ended", "terminated", "dead", "失效"), "expired")
"""These words suffice for a patent, which has one state (`ceased`) for every way of ending."""
_LIVE_WORDS: Final = frozenset({"live", "active", "alive", "actif", "activo", "ativo", "aktiv", "attivo"})
_DEAD_WORDS: Final = frozenset({"dead", "inactive", "ended"})
_ENDED_WORDS: Final = _DEAD_WORDS | frozenset(
    map(
        normalise_words,
        (NOT_IN_FORCE, "lapsed", "gelöscht", "Marke gelöscht", "прекращен", "не действует", "无效", "商标无效"),
    )
)
_STAGE_WORDS: Final = frozenset({"application", "registration", "出願", "継続"})
_PART_SEPARATOR: Final = re.compile(
    r" [-\u2013]+ |[/:;,()\uff08\uff09]|(?<=[^\x00-\xff])-|(?<=[A-Za-z]{4})-(?=[A-Z])|(?<=[a-z]) (?=[\u4e00-\u9fff])"
)
_QUALIFIER: Final = re.compile(
    r"\b(?:partial|partly|in part|class|restor|reviv|reinstat|pending|provisional|grace|possible)"
    r"|^(?!after).*appeal"
)
"""Matches a part of a status that puts the end of the right in doubt."""

_AMBIGUOUS_WORDS: Final = frozenset(
    map(
        normalise_words,
        (
            "merged", "removed", "deleted", "deemed not filed", "appealed", "appealable", "registration pending",
            "linked", "voided", "not_filed", "accepted", "Akte vernichtet", "已分割", "000", "970",
        ),
    )
)  # fmt: skip

_KIND_BY_WORD: Final = {normalise_words(kind.value): kind for kind in Kind} | {
    normalise_words(word): kind
    for kind, words in {
        Kind.TRADE_MARK: (
            "trademark, mark, TM, service mark, collective mark, certification mark, marque, marca, Marke, marchio, "
            "товарный знак, 商标, 商標"
        ),
        Kind.PATENT: (
            "utility patent, invention, brevet, patente, brevetto, патент, изобретение, 专利, 发明, 发明专利, "
            "发明授权, 发明申请, 特許, 특허"
        ),
        Kind.DESIGN: (
            "industrial design, registered design, design patent, dessin et modèle, diseño, Geschmacksmuster, "
            "промышленный образец, 外观设计, 意匠"
        ),
        Kind.UTILITY_MODEL: "modèle d'utilité, modelo de utilidad, Gebrauchsmuster, полезная модель, 实用新型",
        Kind.PLANT_VARIETY: "pbr",
    }.items()
    for word in words.split(", ")
}

_PATENT_STATES: Final = {
    "published": "examination", "opposed": "pre-grant-challenge", "registered": "in-force",
    "challenged": "post-grant-challenge", **dict.fromkeys(("refused", "rejected", "withdrawn"), "discontinued"),
    **dict.fromkeys(("expired", "surrendered", "cancelled", "invalidated"), "ceased"),
}  # fmt: skip
_MARK_STATES: Final = {
    "pre-grant-challenge": "opposed", "post-grant-challenge": "challenged", "rejected": "refused",
    "examination": "filed", "in-force": "registered", "invalidated": "cancelled",
}  # fmt: skip
_DESIGN_STATES: Final = {"refused": "rejected", "cancelled": "invalidated"}


def parse_status(word: str, office: str = "", kind: Kind = Kind.TRADE_MARK) -> str:
    """Return the state that a status word of this office means, or an empty string if it is unknown.

    A status with several parts (`Live/Registered`, `Abandoned - no response`) has the state on which they agree. An
    unknown part is accepted only as the cause of an end, and only if it does not put that end in doubt.
    """
    patent_words = _PATENT_WORDS if LIFE_CYCLE_TABLES[kind] is LIFE_CYCLE_TABLES[Kind.PATENT] else {}
    state_by_word = ChainMap(_OFFICE_WORDS.get(office, {}), _STATE_BY_WORD, patent_words)
    if state := state_by_word.get(normalise_words(word)):
        return state

    states = set()
    other_parts = []
    for part in map(normalise_words, _PART_SEPARATOR.split(word[:200])):
        if not part:
            continue
        if part in state_by_word and part not in _DEAD_WORDS:
            states.add(state_by_word[part])
        else:
            other_parts.append(part)
    if len(states) != 1:
        return ""

    state = states.pop()
    if is_ended_state(state):
        is_in_doubt = any(part in _LIVE_WORDS or _QUALIFIER.search(part) for part in other_parts)
    else:
        is_in_doubt = any(part not in _LIVE_WORDS and part not in _STAGE_WORDS for part in other_parts)
    return "" if is_in_doubt else state


def is_live_status(word: str) -> bool:
    """Return whether a word says that a right has not ended, without saying whether it is granted."""
    return normalise_words(word) in _LIVE_WORDS


def is_dead_status(word: str) -> bool:
    """Return whether a word says that a right has ended, without saying how."""
    return normalise_words(word) in _ENDED_WORDS


def is_ended_state(state: str) -> bool:
    """Return whether this is the name of a state in which a right has ended."""
    return state not in {"", NO_STATE} and PHASE[State(state)] is Phase.ENDED


def is_ambiguous_status(word: str) -> bool:
    """Return whether this is a word that offices use, but that fits several states or none."""
    return normalise_words(word) in _AMBIGUOUS_WORDS


def parse_right_kind(word: str) -> Kind | None:
    """Return the kind of right that a word names, or None if it is unknown."""
    return _KIND_BY_WORD.get(normalise_words(word))


def translate_state(kind: Kind, state: str) -> str:
    """Translate a state into the name that it has in the life cycle of this kind of right."""
    if LIFE_CYCLE_TABLES[kind] is LIFE_CYCLE_TABLES[Kind.PATENT]:
        return _PATENT_STATES.get(state, state)
    state = _MARK_STATES.get(state, state)
    return _DESIGN_STATES.get(state, state) if kind is Kind.DESIGN else state
