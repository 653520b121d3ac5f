"""The front page's search, without a browser: members' words find their scenarios, and other topics are refused."""

import json

import pytest

from ipchain.scenario.describing.lexicon import build_lexicon
from ipchain.sentences.glossary import load_glossary
from tests.support.workbench.in_node import call_in_node
from tests.support.workbench.users import SITE

SEARCH = """({ index, offices, queries }) => {
  const finder = new Finder(index, offices);
  return queries.map((query) => {
    const { matches, terms, ...rest } = finder.search(query);
    const documents = matches.map(({ document }) => document);
    const list = (kind) => documents.filter((document) => document.kind === kind).map(({ name }) => name);
    const notModelled = terms.filter(({ isModelled }) => !isModelled).map(({ key }) => key);
    return { ...rest, questions: list("question"), cases: list("case"), notModelled };
  });
}"""
TOP = 5

# A scenario, and the words for which it must be among the first five.
WORDS_BY_SCENARIO = {
    "basic-mark-falls": "central attack; dependency; transformation; basic mark; ceasing of effect; 中心打击; 基础商标",
    "time-stamp": "timestamp; time stamps; timestamping; proof of existence; 时间戳; 存证",
    "who-may-join": "unanimity; new members; accession; 加入",
    "goods-at-customs": "customs; supply chain; provenance; 海关; 溯源",
    "priority-document": "DAS; priority documents; Digital Access Service; 优先权文件",
    "priority-outage": "Paris Convention; japan PRIORITY; Does an outage cost the priority in Japan?; 优先权; 巴黎公约",
    "stolen-key": "fraud; hacker; cybersecurity; key theft; private keys; compromised key; 黑客; 密钥被盗了怎么办",
    "larger-signatures": "quantum; post-quantum; quantum computing; PQC; 量子计算",
    "lying-office": "Byzantine; malicious node; rogue office; equivocation; split brain; 拜占庭; 分叉",
    "joint-rewrite": "tampering; collusion; immutability; rollback; audit; 篡改; 不可篡改",
    "change-of-name": "name change; change of name; renaming; 更名",
    "wrong-owner": "rectification; mistakes; clerical error; 更正",
    "recorded-use": "non-use; genuine use; proof of use; 撤三",
    "deferred-design": "industrial designs; deferment; 外观设计; 延迟公布",
    "work-and-secret": "copyright; trade secrets; know-how; authors; 版权; 商业秘密",
    "confidential-licence": "confidentiality; encryption; confidential license terms; 保密",
    "licence-conflict": "exclusive licenses; exclusivity; 独占许可",
    "licence-record-matrix": "recordal of a license; license recordation; 许可备案",
    "royalty-after-the-end": "royalties; license fees; patent royalty; 许可使用费",
    "renewal-storm": "renewals; lapse; expiry; 续展",
    "royalty-in-grace": "grace period; 宽展期",
    "court-order": "injunction; court orders; judgment; freezing order; 法院; 判决",
    "opposition-mix": "oppositions; opponent; 异议",
    "late-refusal": "provisional refusal; refusal period; 驳回",
    "office-joins": "migration; legacy data; 数据迁移",
    "late-upgrade": "ST.96; ST96; XML; schema; 升级",
    "two-of-five": "emergency; disaster recovery; business continuity; 紧急条款",
    "one-identity": "global identifier; identity; 身份",
    "cross-office-transfer": "portfolio; bulk transfer; 权利组合",
    "double-sale": "patent sold twice; double assignment patents; 专利 一权二卖",
    "global-assignment": "global assignment; worldwide assignment; interoperability; 全球转让",
    "day-of-receipt": "backdating; date of receipt; 收到日",
    "a-third-stays-away": "turnout; absence; 投票率",
    "two-votes": "suspension; weighted voting; 加权表决",
    "euipo-register": "central database witness",
    "exit-with-erasure": "withdraw; withdrawal; exit; 退出",
    "forgetful-disk": "ransomware; data loss; 勒索软件",
    "leader-crash": "leader election; leader crash; 领导者",
}
# Words that some scenario or worked case is about.
COVERED = """blockchain; blokchain; blockch; DLT; distributed ledger; recordal; recordation;
    trademarks; trade marks; brand;
    licensing; licence; assignment; sale; transfer; third parties; designation; Madrid Protocol; Hague; PCT;
    national phase; utility models; plant varieties; geographical indications; insolvency; bankruptcy; pledge;
    security interest; collateral; seizure; co-owners; joint ownership; inheritance; annuities; maintenance fees;
    restoration; surrender; invalidity; cancellation; good faith; sublicense; Nice classification; interoperability;
    cross-chain; governance; voting; quorum; veto; 否决权;
    consensus; Raft; BFT; latency; scalability; throughput; downtime; offline;
    network partition; decentralized; centralized; harmonization; legal certainty; evidence; certificates; WIPO;
    Germany; German patent; Japanese; DE; 区块链; 转让; 备案; 商标; 专利; 质押; 破产; 地理标志; 植物新品种; 年费; 共有;
    继承; 恢复权利; 马德里; 国家阶段; 对抗第三人; 共识机制; 跨链; 断网; 宕机; 商标转让如何登记"""
# A topic that is not modelled, with its words and a scenario that comes near it.
NOT_MODELLED = {
    "smart-contract": ("smart contracts; chaincode; 智能合约", "royalty-after-the-end"),
    "data-protection": ("GDPR; personal data; privacy; right to be forgotten; 个人信息保护", "exit-with-erasure"),
    "counterfeit": ("counterfeit; counterfeiting; fake goods; 假冒", "goods-at-customs"),
    "copyright-levy": ("copyright levies; collecting societies; 集体管理", "work-and-secret"),
    "public-blockchain": ("Ethereum; proof of stake; 公有链", "joint-rewrite"),
    "platform": ("Hyperledger Fabric", "platforms"),
    "infringement": ("infringement; litigation; 侵权", "court-order"),
    "operating-cost": ("budget; cost sharing; membership fees; 费用分摊", ""),
    "nft": ("NFTs; tokenization; 数字藏品", ""),
    "artificial-intelligence": ("AI; 人工智能", ""),
    "supplementary-protection-certificate": ("SPC; patent term extension", ""),
    "standard-essential-patent": ("FRAND; standard essential patents", ""),
}
UNKNOWN = ("zebra", "football", "<b>weather(", "足球", "能源")


def split(words):
    return [word.strip() for word in words.split(";")]


@pytest.fixture(scope="module")
def site():
    """The build's `SITE`. Its index has every shipped file, whichever questions were played."""
    script = (SITE / "site.js").read_text(encoding="utf-8")
    return json.JSONDecoder().raw_decode(script.removeprefix("var SITE = "))[0]


@pytest.fixture(scope="module")
def search(site):
    offices = {code: [*office["name"].values(), *office["knownAs"]] for code, office in site["offices"].items()}

    def search_all(queries):
        argument = {"index": site["search"], "offices": offices, "queries": list(queries)}
        return dict(zip(queries, call_in_node('import { Finder } from "./finder";', SEARCH, argument), strict=True))

    return search_all


def test_a_members_word_finds_its_scenario_among_the_first(search):
    expected = {word: name for name, words in WORDS_BY_SCENARIO.items() for word in split(words)}
    first = {word: result["questions"][:TOP] for word, result in search(expected).items()}

    assert len(expected) > 100
    assert {word: names for word, names in first.items() if expected[word] not in names} == {}


def test_a_topic_that_is_covered_has_matches_and_no_caveat(search):
    results = search(split(COVERED))

    assert [word for word, result in results.items() if result["isNearest"] or result["notModelled"]] == []
    assert [word for word, result in results.items() if not result["questions"] + result["cases"]] == []


def test_the_chinese_name_of_an_office_finds_the_office_but_no_kind_of_right(search):
    results = search(["美国专利商标局", "trademark", "patent"])

    assert "double-sale" in results["美国专利商标局"]["questions"]
    assert "double-sale" not in results["trademark"]["questions"]
    assert "goods-at-customs" not in results["patent"]["questions"]


def test_a_topic_that_only_the_casebook_has_finds_its_cases(search):
    results = search(["geographical indication", "地理标志"])

    assert [sorted(result["cases"]) for result in results.values()] == [["in-gi-no-dealings", "in-gi-renewed"]] * 2


def test_a_topic_that_is_not_modelled_is_named_with_the_nearest_scenarios(search):
    expected = {word: (key, name) for key, (words, name) in NOT_MODELLED.items() for word in split(words)}

    for word, result in search(expected).items():
        key, name = expected[word]
        assert (result["notModelled"], result["isNearest"]) == ([key], True), word
        assert name in result["questions"][:TOP] if name else result["questions"], word


def test_an_unknown_word_is_named_and_finds_nothing(search):
    for word, result in search(UNKNOWN).items():
        assert (len(result["unknownWords"]), result["questions"], result["cases"]) == (1, [], []), word


def test_a_known_word_beside_an_unknown_one_finds_only_the_nearest(search):
    (result,) = search(["zebra patents"]).values()

    assert (result["unknownWords"], result["isNearest"]) == (["zebra"], True)
    assert "double-sale" in result["questions"]


def test_the_keys_of_the_glossary_are_words_of_the_format_or_of_a_shipped_file(site):
    used = {key for document in site["search"]["documents"] for key in document["keys"]}
    keys = {key for row in load_glossary() for key in row.format_keys}

    assert {key for key in keys - used if key.rpartition("=")[2] not in build_lexicon()} == set()
