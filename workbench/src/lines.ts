// The rows of the story editor: which there are, in which order, and which are collapsed. Rows follow the text at
// once; outcomes and the order in time come from the latest run.
import { isOfficeSetting, keyAt } from "./changes";
import { hasDates } from "./dates";
import { isHiddenJump, stepNumber } from "./days";
import { type Row, site } from "./site";
import type { Run, Story } from "./story";
import { switchedOff } from "./text";
import {
  asList,
  asMapping,
  entries,
  get,
  getEntryId,
  isMapping,
  isSame,
  listScalars,
  type Mapping,
  type Path,
  type Value,
  isPathWithin,
} from "./values";

export interface Line {
  /** The name of its switch. */
  id: string;
  path: Path;
  value: Value | undefined;
  /** Undefined until a run has seen it, and for a setting that has its default. */
  row: Row | undefined;
}

export interface EventLine extends Line {
  list: "steps" | "faults";
  i: number;
  number: number;
  value: Mapping;
}

/** These have rows or sentences of their own. */
const NOT_SETTINGS = ["steps", "faults", "holdings", "ask"];
/** These have a row even if the text omits them. */
const ALWAYS_LISTED = ["title", "calendar", "duration", "dated_by", "recordal"];
/** Dates take the place of these. */
const SET_BY_DATES = ["calendar", "duration"];
const LEDGERS_AND_LINKS = ["ledgers", "links"];
/** These take one row for all their keys. */
const SINGLE_ROW_GROUPS = ["dated_by", "costs", "witness", "motions", "voters"];
/** The editor's first sentence names the model of each of these. */
export const MODEL_KEYS = ["consensus", "governance"];
export const modelKey = (section: string) => (section === "consensus" ? "protocol" : "model");
/** A story with no more steps than this shows them all. */
const MAX_STEPS_UNCOLLAPSED = 6;

export const findRow = (run: Run | null | undefined, id: string) => run?.answer.rows.find((row) => row.switch === id);

/** The steps and faults in the order of time. Those that the latest run has not seen come last. */
export function listEventLines(run: Pick<Run, "data"> | null, latestRun: Run | null): EventLine[] {
  const data = run?.data ?? null;
  const lines = (["steps", "faults"] as const).flatMap((list) =>
    entries(data, list).flatMap((value, i, all) => {
      const id = getEntryId(list, value, i);
      const number = list === "steps" ? stepNumber(data, i) : i + 1;
      return isHiddenJump(all, i) ? [] : [{ id, path: [list, i], value, row: findRow(latestRun, id), list, i, number }];
    }),
  );
  const rank = ({ row }: Line) => (row && latestRun?.answer.rows.indexOf(row)) ?? Number.MAX_SAFE_INTEGER;
  return lines.sort((first, second) => rank(first) - rank(second));
}

export const settingKeys = () => site.scenario.filter(({ key }) => !NOT_SETTINGS.includes(key));

/** A row for each setting that the run names or the text has. A group or a list has one for each of its entries. */
export function listSettingLines({ data, latest: now }: Story): Line[] {
  // The section on the law has a switch for each assumption, and then the one for all of them needs no row.
  const isInLawSection = (row: Row) => row.switch === "assume" && now?.answer.law.rows.some((fact) => fact.switch);
  // The first sentence names each model. Its row is needed only to switch it on again.
  const isInFirstSentence = (row: Row) => isModelPath(data, row.path) && !switchedOff(data).includes(row.switch);
  const rows = (now?.answer.rows ?? [])
    .filter((row) => row.kind !== "step" && row.kind !== "fault" && get(data, row.path) !== undefined)
    .filter((row) => !isInLawSection(row) && !isInFirstSentence(row));
  const writtenPaths = settingKeys().flatMap(({ key, shape }): Path[] => {
    const value = get(data, [key]);
    const hasModel = MODEL_KEYS.includes(key);
    if (value === undefined && SET_BY_DATES.includes(key) && hasDates(data)) return [];
    if (value === undefined && key === "recordal" && data?.ledgers) return [];
    if (value === undefined) return ALWAYS_LISTED.includes(key) ? [[key]] : [];
    const hasParts = isMapping(value) || (Array.isArray(value) && shape.is === "list");
    if (!hasParts || SINGLE_ROW_GROUPS.includes(key)) return hasModel ? [] : [[key]];
    const inner = isMapping(value) ? Object.keys(value) : [...asList(value).keys()];
    return inner.filter((name) => !(hasModel && name === modelKey(key))).map((name) => [key, name]);
  });
  const officePaths = Object.keys(asMapping(data?.offices))
    .flatMap((code) => site.officeKeys.map(({ key }) => ["offices", code, key]))
    .filter((path) => get(data, path) !== undefined);
  const others = [...writtenPaths, ...officePaths].filter(
    (path) => keyAt(data, path) && !rows.some((row) => isSame(row.path, path)),
  );
  const lines = [
    ...rows.map((row) => ({ id: row.switch, path: row.path, value: get(data, row.path), row })),
    ...others.map((path) => ({ id: path.join("."), path, value: get(data, path), row: undefined })),
  ];
  // The ledgers and links come first, each with the settings that are its own.
  const parts = lines.filter(({ path }) => LEDGERS_AND_LINKS.includes(String(path[0])) && path.length === 2);
  const ofParts = parts.flatMap((part) => [
    part,
    ...lines.filter((line) => line !== part && isPathWithin(part.path, line.path)),
  ]);
  return [...ofParts, ...lines.filter((line) => !ofParts.includes(line))];
}

/** Where the first sentence finds the model of consensus or of governance. */
export const modelPath = (data: Mapping | null, key: string): Path =>
  isMapping(get(data, [key])) ? [key, modelKey(key)] : [key];

const isModelPath = (data: Mapping | null, path: Path) => MODEL_KEYS.some((key) => isSame(modelPath(data, key), path));

/** The slots of a model stand in the first sentence, and those of a ledger or a link in its own row. */
export function hasSlots(data: Mapping | null, path: Path): boolean {
  return !isModelPath(data, path) && (path.length <= 2 || isOfficeSetting(path)) && keyAt(data, path) !== undefined;
}

/** The options of a comparison: each named variant, and each list of values that is tried. */
export function listOptionPaths(data: Mapping | null): Path[] {
  const listChildren = (path: Path) => Object.keys(asMapping(get(data, path))).map((key) => [...path, key]);
  const isNamed = (path: Path) => get(data, ["variants", ...path.slice(-1)]) !== undefined;
  const axes = listChildren(["compare", "axes"]).filter((path) => !isNamed(path));
  const lists = [...listChildren(["sweep"]), ...axes].filter((path) => Array.isArray(get(data, path)));
  return [...lists, ...listChildren(["variants"]).flatMap(listChildren)];
}

export function pathsWithRows(story: Story): Path[] {
  return [
    ...[["offices"], ["parties"], ...(story.data?.ledgers ? [] : MODEL_KEYS.map((key) => modelPath(story.data, key)))],
    ...Object.keys(asMapping(get(story.data, ["holdings"]))).map((code) => ["holdings", code]),
    ...listOptionPaths(story.data),
    ...(story.latest?.answer.law.rows ?? []).map(({ offices, path }) => ["assume", offices, path]),
    ...[
      ...listSettingLines(story).filter(({ path }) => hasSlots(story.data, path)),
      ...listEventLines(story, story.latest),
    ].map(({ path }) => path),
  ];
}

export const hasProblem = (story: Story, path: Path) =>
  story.problems.some((problem) => isPathWithin(path, problem.path));

export function isOff(story: Story, { id, row }: Line): boolean {
  const off = switchedOff(story.data);
  return off.includes(id) || (row?.state === "with" && off.includes(row.offWith));
}

/** A step without its id, which the workbench may have added, for comparing it with an earlier version. */
export const withoutId = ({ value }: EventLine) => ({ ...value, id: "" });

/** The steps to collapse: those that the question does not concern, that never mattered and that were not edited. */
export function listCollapsedSteps(story: Story, events: EventLine[]): EventLine[] {
  const earlier = listEventLines(story.pinned, null);
  const restsOn = story.latest?.answer.questions[0]?.restsOn.map((step) => step.switch) ?? [];
  const right = story.latest?.answer.questions[0]?.slots.right;
  // The run counts the acts on related rights too. Those show once they change the answer.
  const isOnRight = ({ value }: EventLine) =>
    !right || listScalars(value).includes(right) || !Object.values(value).some((act) => get(act, ["right"]));
  const steps = events.filter(({ list }) => list === "steps");
  const isIrrelevant = (line: EventLine) =>
    line.row && !(line.row.touches && isOnRight(line)) && !story.mattered.has(line.id) && !restsOn.includes(line.id);
  const isUntouched = (line: EventLine) =>
    !switchedOff(story.data).includes(line.id) &&
    earlier.some((original) => original.id === line.id && isSame(withoutId(original), withoutId(line)));
  const collapsed = steps.filter((line) => isIrrelevant(line) && isUntouched(line) && !hasProblem(story, line.path));
  return steps.length > MAX_STEPS_UNCOLLAPSED && collapsed.length > 1 ? collapsed : [];
}
