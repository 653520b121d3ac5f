// In a story with dates, what is typed becomes a date under `at`, and the story keeps its dates under every edit.
import assert from "node:assert/strict";
import { test } from "node:test";

import {
  chooseFaultEnd,
  chooseFaultTimes,
  hasDates,
  resolveTypedMoment,
  swapDatedSteps,
  withDatePassedOn,
  withDealingsDated,
} from "../src/dates";
import { formatQuantity, parseMoment, parseQuantity } from "../src/quantities";
import { parseValues } from "../src/text";
import { entries } from "../src/values";

const STORY = `steps:
  - {id: filing, at: 2026-01-14 12:00, register: a}
  - {id: abroad, extend: a}
  - id: sale
    at: 2026-07-13 09:30
    assign: a
faults:
  - {id: cut, at: 2026-07-13, for: 3 days, crash: JP}
`;
const DATA = parseValues(STORY);
const listTimes = (text: string) => entries(parseValues(text), "steps").map(({ id, at }) => [id, at]);

void test("any date gives a story dates, except the bare date of a step beside what needs continuous time", () => {
  assert.equal(hasDates(DATA), true);
  assert.equal(hasDates(parseValues("faults: [{at: 2026-07-13}]")), true);
  assert.equal(hasDates(parseValues("steps: [{at: 2026-07-13}]\nfaults: [{at: 5 s}]")), false);
  assert.equal(hasDates(parseValues("steps: [{at: 2026-07-13}]")), true);
  assert.equal(hasDates(parseValues("steps: [{at: 2026-07-13}]\nload: []")), false);
});

void test("a moment reads back as it is shown", () => {
  for (const tag of ["en", "zh-Hans"]) {
    for (const moment of ["2026-07-13", "2026-07-13 09:30", "2026-07-13 09:30:05"]) {
      const notation = { tag, units: {} };
      assert.equal(parseQuantity(formatQuantity(moment, notation), notation), moment);
    }
  }
  assert.equal(parseMoment("13 July 2026 at 9:30"), "2026-07-13 09:30");
  assert.equal(parseMoment("13 July 2026 25:00"), undefined);
});

void test("a step takes a date, a time of day or a wait, and stays after the step before it", () => {
  assert.equal(resolveTypedMoment(DATA, "steps", 2, "2027-03-01"), "2027-03-01 09:30");
  assert.equal(resolveTypedMoment(DATA, "steps", 2, "14:00"), "2026-07-13 14:00");
  assert.equal(resolveTypedMoment(DATA, "steps", 1, "2 years"), "2028-01-14 12:00");
  assert.equal(resolveTypedMoment(DATA, "steps", 2, "2026-01-14"), "2026-01-14 12:01");
  assert.equal(resolveTypedMoment(DATA, "steps", 2, "soon"), "soon");
});

void test("a fault begins at midnight unless a time is typed, and a new one lasts a day", () => {
  assert.equal(resolveTypedMoment(DATA, "faults", 0, "2026-07-14"), "2026-07-14");
  assert.deepEqual(chooseFaultTimes(DATA), { at: "2026-07-13", for: "1 day" });
  assert.equal(chooseFaultEnd({ at: "2026-07-31 08:00" }, "until"), "2026-08-01 08:00");
});

void test("the dates stay in place when steps are exchanged or one is removed", () => {
  assert.deepEqual(listTimes(swapDatedSteps(STORY, 1, 2)), [
    ["filing", "2026-01-14 12:00"],
    ["sale", undefined],
    ["abroad", "2026-07-13 09:30"],
  ]);
  assert.deepEqual(listTimes(withDatePassedOn(STORY, 0))[1], ["abroad", "2026-01-14 12:00"]);
});

void test("a processing time gives a story dates unless it is switched off", () => {
  const offices = "offices: {JP: {recordal_time: 2 days}, US: }\n";
  assert.equal(hasDates(parseValues(offices)), true);
  assert.equal(hasDates(parseValues(`${offices}switched_off: [offices.JP.recordal_time]`)), false);
});

void test("with a processing time, each assignment and licence gets a date that keeps the order of the steps", () => {
  const steps = `steps:
  - {id: filing, at: 2026-01-14, register: a}
  - {id: sale, assign: a}
  - {id: abroad, extend: a}
  - {id: licence, after: abroad, license: a}
  - {id: question, at: 2026-01-14 12:01:20, query: a}
`;
  const dated = withDealingsDated(`offices: {JP: {recordal_time: 2 days}}\n${steps}`);
  assert.deepEqual(listTimes(dated).slice(1, 4), [
    ["sale", "2026-01-14 12:00:40"],
    ["abroad", undefined],
    ["licence", "2026-01-14 12:01"],
  ]);
  assert.doesNotMatch(dated, /after/);
  assert.equal(withDealingsDated(steps), steps);
});
