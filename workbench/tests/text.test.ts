// A splice changes its value and nothing else, in every shipped text and in the odd forms that people type.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

import { unpackLink } from "../src/link";
import {
  drop,
  dropEvent,
  insert,
  toOffset,
  pathsAt,
  put,
  parseValues,
  withIdReplaced,
  swap,
  switchedOff,
  withSwitchToggled,
} from "../src/text";
import { asList, get, isMapping, type Path, type Value } from "../src/values";

const FOLDER = "../scenarios/";
const shipped = readdirSync(FOLDER, { recursive: true, encoding: "utf8" })
  .filter((name) => name.endsWith(".yaml") && name !== "findings.yaml")
  .map((name) => readFileSync(FOLDER + name, "utf8"));

const ODD = [
  "title:\nsteps:\n- id: a # first\n  jump: 1 year\n- {id: b, jump: 2 years}\n-\n  id: c\n  say: >\n    long\n    text\nfaults: []",
  '{"title": "JSON", "steps": [{"id": "a", "to": ["EM", "RU"]}, {"id": "b"}]}',
  "title:   # none yet\noffices:\n  - EM # Alicante\n  - RU\nfaults:\n  - partition:\n      - - EM\n      - [RU, AU,]\n",
  "consensus: {protocol: pbft, validators: [EM, RU]}\nsteps:\n  - {label: a, reaches: committed}\n  - label: b\nfaults: [crash: EM, {pause}]",
  "steps: # one\n  label: |\n    long\n\n    text\n  # below\n  jump: 1 year # last\nload: {rate: 2/s, arrivals: poisson}\nseed: 1",
  "faults:\n  at: 5 s\n  loss: 10% # much\nwitness: 30 s\nexpect: agreement\n",
  "faults:\n  - clock_skew:\n    - EM\n    - RU\n  - {loss: 10%, at: 1 s}\nexpect:\n  - agreement\n  - never: stale-read\n",
];

function* paths(value: Value | undefined, path: Path = []): Generator<Path> {
  if (path.length > 0) yield path;
  if (Array.isArray(value)) for (const [i, item] of value.entries()) yield* paths(item, [...path, i]);
  else if (isMapping(value)) for (const key of Object.keys(value)) yield* paths(value[key], [...path, key]);
}

const SHIPPED_PLACES = shipped
  .flatMap((text) => [...paths(parseValues(text) ?? {})].map((path): [string, Path] => [text, path]))
  .filter((_, i) => i % 79 === 7);

/** Every path of the odd texts, and a sample of those of the shipped ones. */
function* places(): Generator<[string, Path]> {
  for (const text of ODD) for (const path of paths(parseValues(text) ?? {})) yield [text, path];
  yield* SHIPPED_PLACES;
}

/** The values of the text after the same change in memory. */
function expected(
  text: string,
  path: Path,
  change: (parent: Record<string | number, unknown>, key: string | number) => void,
) {
  const data = parseValues(text);
  change(get(data, path.slice(0, -1)) as Record<string, unknown>, path.at(-1) ?? "");
  // The new value may be a short form, so it is read once more.
  const lines = Object.entries(data ?? {}).map(([key, value]) => `${key}: ${JSON.stringify(value)}`);
  return parseValues(lines.join("\n"));
}

void test("a value is replaced by any text, and nothing else changes", () => {
  const values: Value[] = ["a: b # c", "名称，一", ["+1 s", "[x]"], { "a b": "line\nbreak" }, "- 'x' "];
  let count = 0;
  for (const [text, path] of places()) {
    const value = values[count++ % values.length] ?? "";
    assert.deepEqual(
      parseValues(put(text, path, value)),
      expected(text, path, (parent, key) => (parent[key] = value)),
      `${path.join(".")} of ${text}`,
    );
  }
  assert.ok(count > 200);
});

void test("a key or an entry is added to every group and list, and all comments stay", () => {
  for (const [text, inner] of places()) {
    const above = inner.slice(0, -1);
    const parent = get(parseValues(text), above);
    const path = [...above, Array.isArray(parent) ? parent.length : "added"];
    const value = above.length % 2 ? { id: "new", to: ["EM"] } : [{ id: "new" }];
    const changed = put(text, path, value);
    assert.deepEqual(
      parseValues(changed),
      expected(text, path, (into, key) => (into[key] = value)),
      changed,
    );
    assert.deepEqual(changed.match(/#.*/g), text.match(/#.*/g));
  }
});

void test("a key or an entry is taken away, and its siblings stay", () => {
  for (const [text, path] of places()) {
    if (path.length === 2 && Object.keys(get(parseValues(text), path.slice(0, 1)) ?? {}).length === 1) continue;
    const left = expected(text, path, (parent, key) =>
      Array.isArray(parent) ? parent.splice(Number(key), 1) : delete parent[key],
    );
    assert.deepEqual(parseValues(drop(text, path)), left, `${path.join(".")} of ${text}`);
  }
});

void test("a top-level list goes with its last entry", () => {
  assert.equal(drop("title: a\nfaults:\n  - crash: EM\nseed: 1\n", ["faults", 0]), "title: a\nseed: 1\n");
});

void test("two steps change places", () => {
  for (const text of [...ODD, ...shipped]) {
    const [first, second, ...rest] = asList(parseValues(text)?.steps);
    if (second) assert.deepEqual(parseValues(swap(text, "steps", 0, 1))?.steps, [second, first, ...rest]);
  }
});

void test("a position of Python finds its slot after a character of two units", () => {
  const text = "steps:\n  - {say: 𝄞𝄞𝄞𝄞𝄞𝄞, at: 5m}\n";
  assert.deepEqual(pathsAt(text, [toOffset(text, 2, 23)]), [["steps", 0, "at"]]);
});

void test("a step is inserted at every place, and all comments stay", () => {
  for (const text of [...ODD, ...shipped.slice(0, 8)]) {
    const steps = asList(parseValues(text)?.steps);
    for (const i of steps.keys()) {
      const changed = insert(text, "steps", i, { id: "new", jump: "2031-01-14" });
      assert.deepEqual(parseValues(changed)?.steps, steps.toSpliced(i, 0, { id: "new", jump: "2031-01-14" }), changed);
      assert.deepEqual(changed.match(/#.*/g), text.match(/#.*/g));
    }
  }
});

void test("switches that are turned off and on again give every shipped text back", () => {
  for (const text of shipped) {
    const off = withSwitchToggled(withSwitchToggled(text, "a"), "consensus.protocol");
    assert.deepEqual(switchedOff(parseValues(off)), [...switchedOff(parseValues(text)), "a", "consensus.protocol"]);
    assert.equal(withSwitchToggled(withSwitchToggled(off, "a"), "consensus.protocol"), text);
  }
});

for (const release of [
  "02b1c81b",
  "a5fcb29b",
  "48a63052",
  "7d862bf3",
  "11b76aa3",
  "3f454b2e",
  "733657130",
  "b37da4834",
]) {
  void test(`a link of the release ${release} gives its story`, async () => {
    const stored = JSON.parse(readFileSync(`../tests/released/${release}/link.json`, "utf8")) as Record<string, string>;
    const [, version, packed = ""] = new URL(stored.link ?? "").hash.split("/");
    assert.deepEqual([version, await unpackLink(packed)], ["1", stored.text]);
  });
}

void test("a fault or a step goes with the changes that name it", () => {
  const story = "steps: [{id: a}, {id: b}]\nask: ";
  const left = (ask: string) => parseValues(dropEvent(story + ask, ["steps", 0]));
  assert.deepEqual(left("{but_for: [a, b, a.at=2 s, ab]}"), { steps: [{ id: "b" }], ask: { but_for: ["b", "ab"] } });
  assert.deepEqual(left("[{but_for: [a]}, {owner: a}]")?.ask, [{ but_for: [] }, { owner: "a" }]);
  assert.deepEqual(left("{owner: a}\nswitched_off: [a, b]")?.switched_off, ["b"]);
});

void test("an office is renamed in keys, values and changes, and not in words or comments", () => {
  const text = (code: string) =>
    `offices: {${code}: {}, EM: {}} # DE\nsteps: [{say: DE, x: {words: DE, to: ["${code}", DEAL]}}]\nbut_for: [central=${code}]\n`;

  assert.equal(withIdReplaced(text("DE"), "DE", "NO"), text("NO"));
});

for (const parties of [" [Alice, Bob]", "\n  - Alice\n  - Bob:", "\n- Alice\n- id: Bob"]) {
  void test(`the list of parties ${JSON.stringify(parties)} becomes a mapping only when a party is edited`, () => {
    const text = `parties:${parties}\nseed: 1\n`;

    assert.deepEqual(parseValues(text)?.parties, { Alice: {}, Bob: {} });
    assert.equal(put(text, ["parties", "Carol"], {}), "parties: {Alice: {}, Bob: {}, Carol: {}}\nseed: 1\n");
    assert.equal(put(text, ["seed"], "2"), text.replace("1", "2"));
  });
}
