// An edited scenario is the user's own: it is run and saved without what it has only inherited from a shipped one.
// That is derived from the text alone, so it holds under any name, after a reload, and for a link or a file.
import { isTitleOutdated, listIds, listOldNames, listReplacedNames, mentions, withoutOutdatedLabels } from "./prose";
import { site } from "./site";
import { drop, parseValues, put } from "./text";
import { asList, asMapping, asText, entries, isSame, type Mapping, type Path, type Value } from "./values";
import { say } from "./words";

export interface OwnScenario {
  text: string;
  data: Mapping | null;
}

/** A text stems from a shipped one if it has its title, or this share of its lines. */
const MIN_SHARED_LINES = 0.5;
/** An expectation with no other keys only names an invariant, which holds for every scenario. */
const INVARIANT_KEYS = ["id", "always", "workstream", "why", "say"];

const listLines = (text: string) => text.split("\n").flatMap((line) => line.trim() || []);

/** The shipped scenario, worked case or starter that is most like the text, if the text stems from it. */
function findOrigin(text: string): Mapping | null {
  const lines = new Set(listLines(text));
  const shipped = [...site.questions, ...site.cases].map((scenario) => scenario.text);
  let origin = "";
  let bestScore = MIN_SHARED_LINES;
  for (const candidate of [...shipped, ...Object.values(site.front.starters)]) {
    // Lines with a starter's placeholders always differ.
    const candidateLines = listLines(candidate).filter((line) => !/\$[a-z]/.test(line));
    const shared = candidateLines.filter((line) => lines.has(line));
    const score = shared.length / candidateLines.length + Number(shared.some((line) => line.startsWith("title:")));
    if (score > bestScore) [origin, bestScore] = [candidate, score];
  }
  return parseValues(origin);
}

/** The paths of the origin's expectations. An id in one may have been replaced throughout the scenario. */
function findInheritedExpectations(origin: Mapping, data: Mapping): Path[] {
  const formerIds = listIds(origin).filter((id) => !listIds(data).includes(id));
  const matches = (old: Value | undefined, current: Value | undefined): boolean => {
    if (typeof old !== "object" || typeof current !== "object") {
      return old === current || formerIds.includes(asText(old).split("/")[0] ?? "");
    }
    const listParts = (value: Value) =>
      Object.entries(value).flatMap(([key, part]) => (["say", "why"].includes(key) ? [] : [key, part as Value]));
    const [oldParts, parts] = [listParts(old), listParts(current)];
    return oldParts.length === parts.length && oldParts.every((part, i) => matches(part, parts[i]));
  };
  const isInvariant = (expectation: Value) =>
    Object.keys(asMapping(expectation)).every((key) => INVARIANT_KEYS.includes(key));
  const listed = asList(data.expect).flatMap((expectation, i) =>
    !isInvariant(expectation) && asList(origin.expect).some((old) => matches(old, expectation)) ? [["expect", i]] : [],
  );
  const inSteps = entries(data, "steps").flatMap(({ id, expect }, i) =>
    expect && entries(origin, "steps").some((old) => old.id === id && old.expect === expect)
      ? [["steps", i, "expect"]]
      : [],
  );
  return [...listed, ...inSteps];
}

/** The scenario that the workbench runs and saves for this text. */
export function deriveOwnScenario(text: string): OwnScenario {
  const data = parseValues(text);
  const origin = data && findOrigin(text);
  // A switch alone is no edit: the simulator itself then suspends the expectations.
  if (!origin || isSame({ ...origin, switched_off: undefined }, { ...data, switched_off: undefined })) {
    return { text, data };
  }

  const names = [...listOldNames(origin, data), ...listReplacedNames(origin, data)];
  let own = withoutOutdatedLabels(text, origin, names);
  if (data.title === origin.title && isTitleOutdated(origin, data)) own = drop(own, ["title"]);

  const inherited = findInheritedExpectations(origin, data);
  for (const path of inherited.toReversed()) {
    // Without `ask`, the expectations say what the scenario is about. They stay, as optional ones.
    own = data.ask || path[0] === "steps" ? drop(own, path) : put(own, [...path, "severity"], "should");
  }

  // A description tells the outcome that the expectations require.
  const written = asText(data.description);
  const isOutdated = written === origin.description && (inherited.length > 0 || mentions(written, names));
  const note = inherited.length > 0 ? say("inherited-set-aside") : "";
  const description = `${note} ${isOutdated ? "" : written}`.trim();
  if (note || isOutdated) own = description ? put(own, ["description"], description) : drop(own, ["description"]);
  return { text: own, data: parseValues(own) };
}
