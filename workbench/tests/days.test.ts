// A step gets the day that is typed, the others keep theirs, and the calendar never goes back.
import assert from "node:assert/strict";
import { test } from "node:test";

import { listStepDays, isHiddenJump, addTerm, stepNumber, withDay, withoutStep } from "../src/days";
import { parseDay, parseQuantity, formatQuantity } from "../src/quantities";
import { parseValues } from "../src/text";
import { entries } from "../src/values";

const STORY = `calendar: 2026-01-14
steps:
  - {id: filing, at: 5 s, register: a}
  - {id: to-sale, jump: 2031-01-14}
  - id: sale # a comment
    assign: a
  - {id: to-renewal, jump: 2036-04-14}
  - {id: renewal, renew: a}
`;
const ENGLISH = { tag: "en", units: {} };
const CHINESE = {
  tag: "zh-Hans",
  units: {
    s: "{count} 秒",
    min: "{count} 分钟",
    "min+": "{count} 分",
    month: "{count} 个月",
    months: "{count} 个月",
    year: "{count} 年",
    years: "{count} 年",
    "/ min": "{count} 项/分",
  },
};

/** The steps that a user sees, each with its day. */
function seen(text: string): [unknown, string | undefined][] {
  const [steps, days] = [entries(parseValues(text), "steps"), listStepDays(parseValues(text))];
  return steps.flatMap((step, i) => (isHiddenJump(steps, i) ? [] : [[step.id, days[i]]]));
}

void test("any step can be given any day", () => {
  for (const [i, id] of [
    [0, "filing"],
    [2, "sale"],
    [4, "renewal"],
  ] as const) {
    for (const day of ["2020-02-29", "2026-01-14", "2030-01-01", "2031-01-14", "2033-01-01", "2040-12-31"]) {
      const changed = withDay(STORY, i, day);
      assert.deepEqual(Object.fromEntries(seen(changed)), { ...Object.fromEntries(seen(STORY)), [id]: day }, changed);
      assert.deepEqual(listStepDays(parseValues(changed)), listStepDays(parseValues(changed)).toSorted(), changed);
    }
  }
});

void test("a new jump takes the time of its step, and no step changes its name or its number", () => {
  const data = parseValues(
    withDay("steps:\n  - {register: a}\n  - {at: 1 min, assign: a}\n  - {renew: a}\n", 1, "2030-05-01"),
  );
  assert.deepEqual(data?.steps, [
    { register: "a", id: "step-1" },
    { id: "day-1", at: "1 min", jump: "2030-05-01" },
    { assign: "a", id: "step-2" },
    { renew: "a", id: "step-3" },
  ]);
  assert.equal(stepNumber(data, 3), 3);
});

void test("a removed step takes its jump with it, unless a fault waits for that", () => {
  assert.deepEqual(seen(withoutStep(STORY, 4)), seen(STORY).slice(0, 2));
  assert.match(withoutStep(`${STORY}faults: [{after: to-renewal, crash: EM}]\n`, 4), /id: to-renewal/);
});

void test("a term ends as the law counts, and a jump that is off moves nothing", () => {
  assert.deepEqual(
    [addTerm("2026-01-31", "1 month"), addTerm("2026-01-15", "5 months 28 days"), addTerm("2026-01-15", "2 min")],
    ["2026-02-28", "2026-07-13", undefined],
  );
  assert.deepEqual(listStepDays(parseValues("steps: [{jump: 1 year}, {jump: 1 day}]\nswitched_off: [step-1]")), [
    "2026-01-01",
    "2026-01-02",
  ]);
});

void test("what a slot shows can be typed back, in both languages", () => {
  for (const written of ["5 years", "1 year 6 months", "2 min 30 s", "20 / min", "2036-01-14"]) {
    for (const notation of [ENGLISH, CHINESE])
      assert.equal(parseQuantity(formatQuantity(written, notation), notation), written);
    assert.doesNotMatch(formatQuantity(written, CHINESE), /[a-z]/);
  }
  assert.deepEqual(["3 sep 2031", "31 February 2031", "3 Smarch 2031", "5m"].map(parseDay), [
    "2031-09-03",
    undefined,
    undefined,
    undefined,
  ]);
});
