"""Lists the tests that pin the wording of a sentence: `python tests/house/pinned_sentences.py`.

A test function counts, once, if the condition of one of its `assert`s has a sentence of the product:

- The string stands in the condition, or reaches it through a variable, a loop, a parameter or a module constant.
- It has six or more words. A word is two or more letters between spaces or punctuation, or two Chinese characters.
- It is the product's wording and not the test's input: three words in a row also occur in a string of the package
  (docstrings apart) or in the catalogue, and it is no scenario text.

Error messages are exempt: a condition that reads an exception, standard error or the problems of a file.
The rule does not see expected text in data files, or asserts in helper functions.
"""

import ast
import re
from pathlib import Path

ROOT = Path(__file__).parents[2]
WORD = re.compile(r"(?<![^\s\"'(>])[A-Za-z][A-Za-z'-]+(?=[.,;:?!\"')]*(?:\s|$|<))|[\u4e00-\u9fff]{2}")
YAML = re.compile(r"\w: [{\[]|^ipchain: 1")
ERROR = re.compile(r"(?:^|_)(?:raises|err|stderr|errors?|problems?|refusal)(?:_|$)")


def triples(text):
    words = WORD.findall(text.lower())
    return set(zip(words, words[1:], words[2:], strict=False))


def strings(node):
    """The string literals below a node, without docstrings. An f-string is one string."""
    match node:
        case ast.Constant(str(text)):
            yield text
        case ast.JoinedStr(parts):
            yield " ".join(part.value for part in parts if isinstance(part, ast.Constant))
        case ast.Expr(ast.Constant()):
            pass
        case _:
            for child in ast.iter_child_nodes(node):
                yield from strings(child)


def product_wording():
    texts = [path.read_text(encoding="utf-8") for path in (ROOT / "ipchain/sentences").glob("*.toml")]
    for path in (ROOT / "ipchain").rglob("*.py"):
        texts += strings(ast.parse(path.read_bytes()))
    return set().union(*map(triples, texts))


def names(node):
    return {one.id for one in ast.walk(node) if isinstance(one, ast.Name)}


def bindings(nodes):
    """Pairs of names and the expression that gives them their values."""
    for node in nodes:
        match node:
            case ast.Assign([target, *_], value) | ast.For(target, value) | ast.withitem(value, ast.Name() as target):
                yield names(target), value
            case ast.Call(ast.Attribute(attr="parametrize"), [parameters, value, *_]):
                yield set(re.findall(r"\w+", " ".join(strings(parameters)))), value


def pinned(source, wording):
    """The name, line and sentence of each assert that pins one."""
    module = ast.parse(source)
    constants = list(bindings(module.body))
    for test in (one for top in module.body for one in (top.body if isinstance(top, ast.ClassDef) else [top])):
        if not (isinstance(test, ast.FunctionDef | ast.AsyncFunctionDef) and test.name.startswith("test_")):
            continue
        nodes = list(ast.walk(test))
        bound = [*constants, *bindings(nodes)]
        for check in (node for node in nodes if isinstance(node, ast.Assert)):
            parts = [check.test]
            for part in parts:
                # The arguments of an earlier call are input, not expected text.
                if part is check.test or not isinstance(part, ast.Call | ast.Await):
                    used = names(part)
                    parts += [value for targets, value in bound if targets & used and value not in parts]
            expected = [check.test, *(part for part in parts[1:] if not isinstance(part, ast.Call | ast.Await))]
            found = [
                text
                for part in expected
                for text in strings(part)
                if len(WORD.findall(text)) >= 6 and triples(text) & wording and not YAML.search(text)
            ]
            if found and not any(map(reads_an_error, parts)):
                yield test.name, check.lineno, found[0]


def reads_an_error(node):
    return any(ERROR.search(getattr(one, "id", "") or getattr(one, "attr", "")) for one in ast.walk(node))


def pinning_tests():
    """The lines and sentences of every such test, by `file::name`."""
    wording, found = product_wording(), {}
    for path in sorted((ROOT / "tests").rglob("test_*.py")):
        for name, line, text in pinned(path.read_bytes(), wording):
            found.setdefault(f"{path.relative_to(ROOT)}::{name}", []).append((line, text))
    return found


if __name__ == "__main__":
    tests = pinning_tests()
    for test, places in tests.items():
        print(test, *(line for line, _ in places), repr(places[0][1][:70]))
    print(len(tests), "tests pin a sentence")
