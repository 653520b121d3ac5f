// Converts a story that is timed by the run, with `jump` steps, into one with dates.
// Only with dates does a fault, a vote or a wait last as long as it says:
// otherwise "for 1 min" covers whatever jumps fall into it.
import { hasDates, KEYS_REPLACED_BY_DATES, resolveTypedMoment, rulesOutDates, VERBS_WITHOUT_DATES } from "./dates";
import { listStepDays } from "./days";
import { parseDay } from "./quantities";
import type { Row } from "./site";
import { drop, dropEvent, parseValues, put, withIds } from "./text";
import { asMapping, asText, entries, getEntryId, listScalars, type Mapping } from "./values";

const SECONDS_BY_UNIT: Record<string, number> = { ms: 0.001, s: 1, min: 60, h: 3600 };
const DAY_MS = 86_400_000;
/** The run's start becomes this time of day. */
const START_S = 12 * 3600;
/** The longest `within` of an expectation in a story with dates. */
const MAX_WITHIN_S = 120;

type TimedRow = Pick<Row, "switch" | "kind" | "path" | "date" | "atS">;

/** When a step or fault happened: its second of the run, and the legal day after it. */
interface Timing {
  id: string;
  second: number;
  day: string;
}

/** True for a length that is meant on the calendar, and not within the minutes of a run. */
export const isCalendarLength = (length: string) => /\d ?(h|hour|day|week|month|year)s?\b/.test(length);

/** True if the days between the steps matter to more than the law: to a vote, an upgrade, a link or a metric. */
export function countsElapsedTime(data: Mapping | null): boolean {
  const isGovernance = (step: Mapping) => ["propose", "withdraw", "upgrade"].some((verb) => verb in step);
  const asksForMetric = [data?.ask].flat().some((question) => "metric" in asMapping(question));
  return entries(data, "steps").some(isGovernance) || data?.links !== undefined || asksForMetric;
}

/** True if the story has no dates yet, and nothing that rules them out. `rows` are those of its run. */
export function canTakeDates(data: Mapping | null, rows: TimedRow[], metricsWithoutDates: string[] = []): boolean {
  if (!data || hasDates(data) || rulesOutDates(data)) return false;
  const events = [...entries(data, "steps"), ...entries(data, "faults")];
  const hasUndatableEvent = events.some((event) =>
    VERBS_WITHOUT_DATES.some((verb) => verb !== "jump" && verb in event),
  );
  const hasBareDate = entries(data, "steps").some((step) => parseDay(asText(step.at)));
  const checkedWords = [data.ask, data.expect].flatMap((section) => listScalars(section));
  const needsContinuousTime = checkedWords.some((word) => metricsWithoutDates.includes(word));
  const hasLongWait = entries(data, "expect").some(({ within }) => parseSeconds(asText(within)) > MAX_WITHIN_S);
  if (hasUndatableEvent || hasBareDate || needsContinuousTime || hasLongWait) return false;

  const timings = listTimings(data, rows);
  const fitsIntoDay = timings.length > 0 && timings.every(({ second }) => START_S + second < DAY_MS / 1000);
  // A story with dates ends on the day of its last event, so a jump after that would be lost.
  const endsOnLastDay = (_: Mapping, i: number) =>
    findFaultSpan(data, timings, i).end?.day === listStepDays(data).at(-1);
  const lastJumpIsFollowed =
    entries(data, "steps").at(-1)?.jump === undefined || entries(data, "faults").some(endsOnLastDay);
  return fitsIntoDay && lastJumpIsFollowed;
}

/** The number of legal days between the start and the end of fault `i`; 0 if it has no end. */
export function countFaultDays(data: Mapping | null, rows: TimedRow[], i: number): number {
  const { start, end } = findFaultSpan(data, listTimings(data, rows), i);
  return start && end ? Math.round((Date.parse(end.day) - Date.parse(start.day)) / DAY_MS) : 0;
}

/** Give each step and fault the date that it had in the run, and remove the jumps. Their order stays. */
export function withDates(written: string, rows: TimedRow[]): string {
  let text = withIds(withIds(written, "steps"), "faults");
  const data = parseValues(text);
  const timings = listTimings(data, rows);
  const steps = entries(data, "steps");
  const jumpIds = steps.filter((step) => step.jump !== undefined).map((step) => step.id);
  const setStart = (path: [string, number], start: Timing) => {
    text = put(drop(drop(text, [...path, "after"]), [...path, "reaches"]), [...path, "at"], formatMoment(start));
  };

  for (const [i, step] of steps.entries()) {
    const timing = timings.find(({ id }) => id === step.id);
    const followsStep = i > 0 && step.at === undefined && !jumpIds.includes(step.after ?? steps[i - 1]?.id);
    if (timing && !followsStep) setStart(["steps", i], timing);
  }
  for (const [i, fault] of entries(data, "faults").entries()) {
    const { start, end } = findFaultSpan(data, timings, i);
    if (start) setStart(["faults", i], start);
    const keepsLength = fault.for !== undefined && end?.day === start?.day;
    if (end && !keepsLength) text = put(drop(text, ["faults", i, "for"]), ["faults", i, "until"], formatMoment(end));
  }

  const jumpIndexes = [...steps.keys()].filter((i) => steps[i]?.jump !== undefined);
  text = jumpIndexes.reduceRight((edited, i) => dropEvent(edited, ["steps", i]), text);
  return KEYS_REPLACED_BY_DATES.reduce((edited, key) => drop(edited, [key]), text);
}

/** Give the story dates, and this step another one. If it is postponed, the later steps of its day move with it. */
export function withDatesAndStepAt(written: string, rows: TimedRow[], i: number, moment: string): string {
  const named = withIds(written, "steps");
  const id = entries(parseValues(named), "steps")[i]?.id;
  const oldDay = listStepDays(parseValues(named))[i] ?? "";
  const newDay = moment.slice(0, 10);
  let text = withDates(named, rows);
  const data = parseValues(text);
  const steps = entries(data, "steps");
  const index = steps.findIndex((step) => step.id === id);

  for (const [j, { at }] of steps.entries()) {
    const movesAlong = j > index && newDay > oldDay && asText(at).startsWith(oldDay);
    if (movesAlong) text = put(text, ["steps", j, "at"], asText(at).replace(oldDay, newDay));
  }
  // A step that followed its predecessor has no time of day yet. That of the run keeps it before those that move along.
  const second = listTimings(parseValues(named), rows).find((timing) => timing.id === id)?.second;
  const keepsTime = second !== undefined && moment === newDay && newDay !== oldDay;
  const at = keepsTime ? formatMoment({ day: newDay, second }) : resolveTypedMoment(data, "steps", index, moment);
  const untimed = ["after", "reaches", "label"].reduce((edited, key) => drop(edited, ["steps", index, key]), text);
  return put(untimed, ["steps", index, "at"], at);
}

/** The rows come in the order of time. One that never happened takes the time of the row before it. */
function listTimings(data: Mapping | null, rows: TimedRow[]): Timing[] {
  const stepDays = listStepDays(data);
  const timings: Timing[] = [];
  for (const row of rows.filter(({ kind }) => kind === "step" || kind === "fault")) {
    const previous = timings.at(-1);
    const writtenDay = row.kind === "step" ? stepDays[Number(row.path[1])] : undefined;
    const day = row.date || writtenDay || previous?.day || stepDays[0];
    if (day) timings.push({ id: row.switch, second: row.atS ?? previous?.second ?? 0, day });
  }
  return timings;
}

function findFaultSpan(data: Mapping | null, timings: Timing[], i: number): { start?: Timing; end?: Timing } {
  const fault = entries(data, "faults")[i] ?? {};
  const start = timings.find(({ id }) => id === getEntryId("faults", fault, i));
  const written = fault.for ?? fault.until;
  if (!start || written === undefined) return { start };
  const second = parseSeconds(asText(written)) + (fault.for === undefined ? 0 : start.second);
  const lastBefore = timings.findLast((timing) => timing.second < second) ?? start;
  return { start, end: { ...lastBefore, second } };
}

function parseSeconds(duration: string): number {
  const amounts = [...duration.matchAll(/([\d.]+) ?(ms|min|s|h)/g)];
  return amounts.reduce((total, [, count, unit = ""]) => total + Number(count) * (SECONDS_BY_UNIT[unit] ?? 0), 0);
}

function formatMoment({ day, second }: Omit<Timing, "id">): string {
  const time = new Date((START_S + Math.round(second)) * 1000).toISOString().slice(11, 19);
  return `${day} ${time.replace(/:00$/, "")}`;
}
