"""Recognise an office of WIPO ST.3 by its code or name, also one whose law is not known."""

import re
from functools import lru_cache
from typing import Final

from ipchain.register_files.cells import OFFICE_CODES, parse_country
from ipchain.register_files.columns import normalise_words

_NATIVE_NAMES: Final = (
    "AT Österreich;BE België;BE Belgique;BR Brasil;CH Svizzera;DK Danmark;EE Eesti;FI Suomi;HK 香港;KR 대한민국;"
    "KR 한국;LT Lietuva;MA Maroc;NL Nederland;NO Norge;PL Polska;RU РФ;SE Sverige;TW 台灣;TW 臺灣"
)
_OTHER_OFFICES: Final = (
    "AD Andorra;AF Afghanistan;AG Antigua and Barbuda;AI Anguilla;AL Albania;AM Armenia;AO Angola;AP ARIPO;AW Aruba;"
    "AZ Azerbaijan;BA Bosnia and Herzegovina;BB Barbados;BD Bangladesh;BF Burkina Faso;BH Bahrain;BI Burundi;BJ Benin;"
    "BM Bermuda;BN Brunei Darussalam;BO Bolivia;BQ Bonaire;BS Bahamas;BT Bhutan;BV Bouvet Island;BW Botswana;BX BOIP;"
    "BX Benelux;BY Belarus;BZ Belize;CD Democratic Republic of the Congo;CF Central African Republic;CG Congo;"
    "CI Côte d'Ivoire;CK Cook Islands;CM Cameroon;CR Costa Rica;CU Cuba;CV Cabo Verde;CW Curaçao;CY Cyprus;DJ Djibouti;"
    "DM Dominica;DO Dominican Republic;DZ Algeria;EA EAPO;EC Ecuador;EH Western Sahara;ER Eritrea;ET Ethiopia;FJ Fiji;"
    "FK Falkland Islands;FO Faroe Islands;GA Gabon;GC GCC Patent Office;GD Grenada;GE Georgia;GG Guernsey;GH Ghana;"
    "GI Gibraltar;GL Greenland;GM Gambia;GN Guinea;GQ Equatorial Guinea;GS South Georgia and South Sandwich Islands;"
    "GT Guatemala;GW Guinea-Bissau;GY Guyana;HN Honduras;HT Haiti;ID Indonesia;IM Isle of Man;IQ Iraq;IR Iran;"
    "IS Iceland;JE Jersey;JM Jamaica;JO Jordan;KE Kenya;KG Kyrgyzstan;KH Cambodia;KI Kiribati;KM Comoros;"
    "KN Saint Kitts and Nevis;KP Democratic People's Republic of Korea;KW Kuwait;KY Cayman Islands;KZ Kazakhstan;"
    "LA Lao People's Democratic Republic;LB Lebanon;LC Saint Lucia;LI Liechtenstein;LK Sri Lanka;LR Liberia;LS Lesotho;"
    "LY Libya;MC Monaco;MD Republic of Moldova;MD Moldova;ME Montenegro;MG Madagascar;MH Marshall Islands;"
    "MK North Macedonia;ML Mali;MM Myanmar;MN Mongolia;MO Macao;MO Macau;MP Northern Mariana Islands;MR Mauritania;"
    "MS Montserrat;MU Mauritius;MV Maldives;MW Malawi;MZ Mozambique;NA Namibia;NE Niger;NG Nigeria;NI Nicaragua;"
    "NP Nepal;NR Nauru;NU Niue;OA OAPI;OM Oman;PA Panama;PE Peru;PG Papua New Guinea;PK Pakistan;PW Palau;PY Paraguay;"
    "QA Qatar;QZ CPVO;RS Serbia;RW Rwanda;SB Solomon Islands;SC Seychelles;SD Sudan;SH Saint Helena;SI Slovenia;"
    "SL Sierra Leone;SM San Marino;SN Senegal;SO Somalia;SR Suriname;SS South Sudan;ST Sao Tome and Principe;"
    "SV El Salvador;SX Sint Maarten;SY Syrian Arab Republic;SZ Eswatini;TC Turks and Caicos Islands;TD Chad;TG Togo;"
    "TJ Tajikistan;TL Timor-Leste;TM Turkmenistan;TN Tunisia;TO Tonga;TT Trinidad and Tobago;TV Tuvalu;"
    "TZ United Republic of Tanzania;TZ Tanzania;UG Uganda;UY Uruguay;UZ Uzbekistan;VA Holy See;"
    "VC Saint Vincent and the Grenadines;VE Venezuela;VG British Virgin Islands;VU Vanuatu;WS Samoa;XN NPI;XU UPOV;"
    "XV VPI;YE Yemen;ZM Zambia;ZW Zimbabwe"
)
"""The offices of `nodes/st3.csv` that `cells` lacks."""
_CODE_BY_NAME: Final = {normalise_words(item[3:]): item[:2] for item in f"{_NATIVE_NAMES};{_OTHER_OFFICES}".split(";")}
_ALL_CODES: Final = OFFICE_CODES.union(_CODE_BY_NAME.values())
_ABBREVIATIONS: Final = frozenset({"DM", "IR", "NA", "NR", "SN", "TM"})
"""Codes that usually mean a Hague design, international registration, no value, number, serial number or trade mark."""


@lru_cache(maxsize=1024)
def parse_office(text: str) -> str:
    """Return the code of an office, also for `U.K.` or `Japan (JP)`, or the text itself if it is unknown."""
    parts = filter(None, map(str.strip, re.split(r" - |[()]", text.replace(".", ""))))
    codes = {_CODE_BY_NAME.get(normalise_words(part)) or parse_country(part) for part in parts}
    return codes.pop() if len(codes) == 1 else text


def is_office(text: str) -> bool:
    """Return whether a text names an office, even where nothing else shows that it should."""
    return parse_office(text) in _ALL_CODES and text.upper().strip("().") not in _ABBREVIATIONS
