// The rows of steps and faults, as sentences with slots. One without a template shows its meaning and its keys.
import type { ComponentChildren } from "preact";

import { findCaption } from "./captions";
import {
  addRow,
  type AddableKey,
  findRowsForDates,
  listAddableKeys,
  hasDuration,
  switchToDates,
  writeSlot,
} from "./changes";
import {
  chooseFaultEnd,
  hasDates,
  resolveTypedMoment,
  swapDatedSteps,
  VERBS_WITHOUT_DATES,
  withDatePassedOn,
} from "./dates";
import { countFaultDays, countsElapsedTime, isCalendarLength, withDates, withDatesAndStepAt } from "./dating";
import { listStepDays, isHiddenJump, addTerm, withDay, withoutStep } from "./days";
import { openDialog, closeDialogThen, ChoiceButton, useSearch } from "./dialog";
import { type EventLine, isOff, findRow } from "./lines";
import { fitPreposition } from "./offices";
import { getEntryShape, findWrittenForm, replaceIdsByNames, findVerb } from "./options";
import { playhead } from "./picture";
import { RowProblems } from "./problems";
import { parseDay, parseMoment, parseQuantity, formatQuantity } from "./quantities";
import { focus, screen } from "./screen";
import { type Key, site } from "./site";
import { Details, Field, fillTemplate, Select, Slot, getSlotState } from "./slots";
import type { Story } from "./story";
import { formatRowName, WithHint, Numeral, offClass, Switch } from "./switch";
import { drop, dropEvent, parseValues, put, swap, withIds } from "./text";
import { asMapping, asText, entries, get, type Path } from "./values";
import { keyLabel, langOf, localise, lookUp, getVerbName, notation, say } from "./words";

/** Common keys that are not listed after the sentence. */
const KEYS_NOT_LISTED = ["id", "at", "label", "why", "for", "until"];
/** Common keys that no menu offers. A jump to a date gets the first from `days.ts`; expectations are added as YAML. */
const KEYS_NOT_OFFERED = [...KEYS_NOT_LISTED, "uses_voting_time", "expect"];
const FOR_GOOD = "for-good";

export function AddButton({ story, list }: { story: Story; list: "steps" | "faults" }) {
  return (
    <button
      id={`add-${list}`}
      class="link"
      onClick={() => openDialog(say(`pick-${list}`), () => <VerbMenu story={story} list={list} />)}
    >
      {say(`add-${list}`)}
    </button>
  );
}

/** Every act or fault of the format, in the order of the language file. */
function VerbMenu({ story, list }: { story: Story; list: string }) {
  const { field, finds } = useSearch();
  const order = Object.keys(site.words.en?.sentences ?? {});
  const rank = ({ key }: Key) => (order.includes(key) ? order.indexOf(key) : order.length);
  const about = (word: Key) =>
    word.meaning[screen.language] ??
    lookUp("sentences", word.key)?.replace(/\{(\w*).*?\}/g, (_, key: string) =>
      key ? `〈${keyLabel(key, word.key)}〉` : "…",
    );
  const excluded = hasDates(story.data) ? VERBS_WITHOUT_DATES : [];
  const words = getEntryShape(list)
    .words.filter(
      (word) =>
        !excluded.includes(word.key) && finds(getVerbName(word.key), word.key, about(word), ...listSynonyms(word)),
    )
    .sort((first, second) => rank(first) - rank(second));
  const add = (word: Key) => {
    addRow(story, list, word);
    focus(`#${list}-${entries(story.data, list).length - 1} :is(.sentence select, .sentence input, .more)`);
  };
  return (
    <>
      {field}
      <div class="choices">
        {words.map((word) => (
          <ChoiceButton key={word.key} name={getVerbName(word.key)} about={about(word)} onPick={() => add(word)} />
        ))}
      </div>
    </>
  );
}

/** The glossary's words for an act or a fault, so that "sale" finds the assignment. */
const listSynonyms = ({ key }: Key) =>
  site.search.terms
    .filter(({ keys }) => keys.includes(key))
    .flatMap(({ term, synonyms }) => [...Object.values(term), ...synonyms]);

export function EventRow({ story, line }: { story: Story; line: EventLine }) {
  const { list, i, path, value } = line;
  const rowName = formatRowName(line);
  const choice = getEntryShape(list);
  const word = findVerb(list, value);
  const common = choice.keys.filter(
    ({ key }) => !KEYS_NOT_OFFERED.includes(key) && (key !== "ledger" || story.data?.ledgers),
  );
  const details = [
    ...(word ? listAddableKeys(story, word.shape, [...path, word.key]) : []),
    ...listAddableKeys(story, { is: "group", keys: common, exclusive: choice.exclusive }, path),
  ];
  const isTimed = word && (hasDuration(list, word) || value.for !== undefined || value.until !== undefined);
  const caption = findCaption(story, line);
  // The passing of time is no event that could be otherwise. A file may still have switched it off.
  const hasSwitch = word?.key === "jump" ? isOff(story, line) : line.row || !story.isAnswered;
  const Tools = () => (
    <>
      <MoveButtons story={story} line={line} />
      {hasDates(story.data) ? <DatedTime story={story} line={line} /> : <Times story={story} line={line} />}
      <DetailMenu details={details} owner={word?.key} />
    </>
  );
  return (
    <li
      id={`${list}-${i}`}
      class={`event ${list} ${offClass(story, line)}${playhead.row === line.id ? " here" : ""}`}
      onFocusIn={() => story.mattered.add(line.id)}
    >
      <Numeral line={line} isInRow />
      {word?.key !== "jump" && (
        <span class="when">
          {hasDates(story.data) ? <DatedWhen story={story} line={line} /> : <When story={story} line={line} />}
        </span>
      )}
      <div role="group" aria-label={rowName}>
        <WithHint story={story} line={line}>
          <p class="sentence">
            {word ? <Sentence story={story} word={word} path={[...path, word.key]} /> : say("only-yaml")}
            {isTimed && <FaultDuration story={story} line={line} />}
            <Details story={story} path={path} keys={choice.keys} shown={KEYS_NOT_LISTED} />
          </p>
          {caption && word?.key !== "jump" && (
            <small class="caption" lang={langOf(caption)}>
              {localise(caption)}
            </small>
          )}
          {!isOff(story, line) && <Outcome story={story} line={line} />}
          {!isOff(story, line) && line.row?.period && (
            <p class="outcome period">
              <span>{localise(line.row.period)}</span>
            </p>
          )}
        </WithHint>
      </div>
      <MoreButton on={rowName} Body={Tools} />
      {hasSwitch && <Switch story={story} line={line} called={rowName} />}
      <RowProblems story={story} path={path} details={details} />
    </li>
  );
}

/** A step changes places with its neighbour, and the days stay where they are. Faults are ordered by their times. */
function MoveButtons({ story, line: { list, i, path } }: { story: Story; line: EventLine }) {
  const steps = list === "steps" ? entries(story.data, list) : [];
  const visibleIndexes = [...steps.keys()].filter((j) => !isHiddenJump(steps, j));
  const [up, down] = [visibleIndexes.findLast((j) => j < i), visibleIndexes.find((j) => j > i)];
  const move = (to: number) =>
    closeDialogThen(() => {
      const [text, first, second] = [withIds(story.text, list), Math.min(i, to), Math.max(i, to)];
      story.edit(hasDates(story.data) ? swapDatedSteps(text, first, second) : swap(text, list, first, second));
      focus(`#${list}-${to} .more`);
    });
  const remove = closeDialogThen(() => {
    const text = list === "steps" && hasDates(story.data) ? withDatePassedOn(story.text, i) : story.text;
    story.edit(list === "steps" ? withoutStep(text, i) : dropEvent(withIds(story.text, list), path));
    focus(`#add-${list}`);
  });
  return (
    <p class="tools">
      {up !== undefined && <button onClick={move(up)}>↑ {say("up")}</button>}
      {down !== undefined && <button onClick={move(down)}>↓ {say("down")}</button>}
      <button onClick={remove}>✕ {say("remove")}</button>
    </p>
  );
}

/** A row shows either its day or its time in the run. Here are both. */
function Times({ story, line }: { story: Story; line: EventLine }) {
  const { list, i, path, value } = line;
  const day = formatQuantity(listStepDays(story.data)[i] ?? "", notation());
  const closeThen = (action: (typed: string) => void) => (typed?: string) =>
    closeDialogThen(() => action(typed ?? ""))();
  return (
    <p class="times">
      {list === "steps" && value.jump === undefined && (
        <span>
          {say("day")}{" "}
          <Field label={say("day")} value={day} onDone={closeThen((typed) => setWhen(story, line, typed))} />
        </span>
      )}
      <span>
        {say("run-time")}{" "}
        <Field
          label={say("run-time")}
          value={formatQuantity(asText(value.at), notation())}
          empty={say((list === "steps" && i > 0) || value.after ? "then" : "at-start")}
          onDone={closeThen((typed) =>
            writeSlot(story, [...path, "at"], parseQuantity(typed, notation()) || undefined),
          )}
        />
      </span>
    </p>
  );
}

/** The day of a step in a story of several days; else its time in the run. Either can be typed. */
function When({ story, line }: { story: Story; line: EventLine }) {
  const { list, i, path, value, row } = line;
  const days = listStepDays(story.data);
  const day = list === "steps" && entries(story.data, list).some((step) => step.jump) ? days[i] : undefined;
  const state = getSlotState(story, [...path, "at"]);
  const dayInRun = row?.day ?? (isOff(story, line) && !day ? findRow(story.pinned, line.id)?.day : null);
  const brief = dayInRun ? localise(dayInRun) : day && formatQuantity(day, notation(), "medium");
  const isWrong = state.mark === "wrong";
  return (
    <Field
      {...state}
      label={say("when", { row: formatRowName(line) })}
      value={formatQuantity((!isWrong && day) || asText(value.at), notation())}
      brief={isWrong ? undefined : brief}
      empty={say((list === "steps" && i > 0) || value.after ? "then" : "at-start")}
      example={say(list === "steps" ? "when-step" : "when-fault")}
      onDone={(typed) => setWhen(story, line, typed)}
    />
  );
}

/**
 * Set when a row happens from what was typed: a date, a term after the previous step, or a run time such as 1:30.
 * A step's date becomes a jump if only the law counts the days. Any other date gives the story dates.
 */
function setWhen(story: Story, { list, i, path }: EventLine, typed: string): void {
  const text = parseQuantity(typed, notation()).replace(/^(\d+):(\d\d)$/, (_, min, s) => `${min} min ${Number(s)} s`);
  const days = listStepDays(story.data);
  const before = days[entries(story.data, list)[i - 1]?.jump ? i - 2 : i - 1] ?? days[i] ?? "";
  const day = list === "steps" ? (parseDay(text) ?? addTerm(before, text)) : undefined;
  const moment = day ?? parseMoment(text);
  const isJumpEnough = day !== undefined && (i === 0 || !countsElapsedTime(story.data));
  const rows = moment && !isJumpEnough ? findRowsForDates(story) : null;

  if (moment && rows && list === "steps") switchToDates(story, withDatesAndStepAt(story.text, rows, i, moment));
  else if (moment && rows) switchToDates(story, put(withDates(story.text, rows), [...path, "at"], moment));
  else if (day) story.edit(withDay(story.text, i, day));
  else writeSlot(story, [...path, "at"], text || undefined);
}

/** The date of a row in a story with dates. Its time of day shows in full once the field has the focus. */
function DatedWhen({ story, line }: { story: Story; line: EventLine }) {
  const { list, path, value, row } = line;
  const state = getSlotState(story, [...path, "at"]);
  const writtenDay = parseMoment(asText(value.at))?.split(" ")[0];
  const brief = row?.day ? localise(row.day) : writtenDay && formatQuantity(writtenDay, notation(), "medium");
  return (
    <Field
      {...state}
      label={say("when", { row: formatRowName(line) })}
      value={formatQuantity(asText(value.at), notation())}
      brief={writtenDay && state.mark !== "wrong" ? brief : undefined}
      empty={list === "steps" ? say("then") : undefined}
      example={say(list === "steps" ? "when-dated-step" : "when-dated-fault")}
      onDone={(typed) => setMoment(story, line, typed)}
    />
  );
}

function DatedTime({ story, line }: { story: Story; line: EventLine }) {
  return (
    <p class="times">
      <span>
        {say("date-and-time")}{" "}
        <Field
          label={say("date-and-time")}
          value={formatQuantity(asText(line.value.at), notation())}
          empty={line.list === "steps" ? say("then") : undefined}
          onDone={(typed) => closeDialogThen(() => setMoment(story, line, typed))()}
        />
      </span>
    </p>
  );
}

/** Set the date of a row from what was typed. Without any, a step follows the one before it. */
function setMoment(story: Story, { list, i, path }: EventLine, typed: string): void {
  const moment = resolveTypedMoment(story.data, list, i, parseQuantity(typed, notation()));
  // The author's caption may name the old date.
  writeSlot(story, [...path, "at"], moment || undefined, drop(story.text, [...path, "label"]));
}

/**
 * How long a fault lasts: for a duration, until a time, or permanently.
 * One that spans a jump shows its days. A new length for it, or one of hours or days, gives the story dates.
 */
function FaultDuration({ story, line: { i, path, value } }: { story: Story; line: EventLine }) {
  const rows = findRowsForDates(story);
  const days = rows ? countFaultDays(story.data, rows, i) : 0;
  const writtenKey = ["for", "until"].find((candidate) => value[candidate] !== undefined);
  const key = days > 0 ? "for" : writtenKey;
  const length = days > 0 ? `${days} ${days === 1 ? "day" : "days"}` : asText(value[key ?? ""]);

  const withEnd = (text: string, endKey: string, end: string) => {
    const endless = ["for", "until", "label"]
      .filter((other) => other !== endKey)
      .reduce((edited, other) => drop(edited, [...path, other]), text);
    return endKey === FOR_GOOD ? endless : put(endless, [...path, endKey], end);
  };
  const pick = (picked: string) => {
    const text = rows && days > 0 && picked !== FOR_GOOD ? withDates(story.text, rows) : story.text;
    const data = parseValues(text);
    const runTime = picked === "for" ? "1 min" : `${story.latest?.answer.durationS ?? 60} s`;
    story.edit(withEnd(text, picked, hasDates(data) ? chooseFaultEnd(asMapping(get(data, path)), picked) : runTime));
  };
  const setLength = (typed: string) => {
    const end = parseQuantity(typed, notation());
    if (!key || !end) return pick(FOR_GOOD);
    const isMoment = parseMoment(end) !== undefined;
    const endKey = isMoment ? "until" : key;
    const needsDates = days > 0 || isCalendarLength(end) || isMoment;
    if (rows && needsDates) switchToDates(story, withEnd(withDates(story.text, rows), endKey, end));
    else story.edit(withEnd(story.text, endKey, end));
  };
  const options = ["for", "until", FOR_GOOD].map((value) => ({ value, label: say(`lasts-${value}`) }));
  return (
    <>
      {" "}
      <span class="lasting">
        <Select label={say("lasts")} value={key ?? FOR_GOOD} options={options} onPick={pick} />{" "}
        {key && (
          <Field
            {...getSlotState(story, [...path, writtenKey ?? key])}
            label={keyLabel(key)}
            value={formatQuantity(length, notation())}
            onDone={setLength}
          />
        )}
      </span>
    </>
  );
}

export function MoreButton({ on, Body }: { on: string; Body: () => ComponentChildren }) {
  const title = say("more-on", { row: on });
  return (
    <button class="more" aria-label={title} onClick={() => openDialog(title, Body)}>
      ⋯
    </button>
  );
}

export function DetailMenu({ details, owner }: { details: AddableKey[]; owner?: string }) {
  if (details.length === 0) return null;
  return (
    <>
      <h3>{say("add-detail")}</h3>
      <div class="choices">
        {details.map(({ key, add }) => (
          <ChoiceButton
            key={key.key}
            name={keyLabel(key.key, owner)}
            about={key.meaning[screen.language]}
            onPick={add}
          />
        ))}
      </div>
    </>
  );
}

function Sentence({ story, word, path }: { story: Story; word: Key; path: Path }) {
  const value = get(story.data, path);
  const shape = findWrittenForm(word.shape, value);
  const keys = shape.is === "group" ? shape.keys : [];
  const writtenKeys = asMapping(value);
  const fits = (template = "") => template !== "" && template.includes("{}") !== (shape.is === "group");
  const templates = [...Object.keys(writtenKeys).map((key) => `${word.key}.${key}`), word.key].map((name) =>
    lookUp("sentences", name),
  );
  const meaning = word.meaning[screen.language] ?? getVerbName(word.key);
  const template = templates.find(fits) ?? `${meaning.replace(/[{}]/g, "")}:${shape.is === "group" ? "" : " {}"}`;
  const keysInSentence: string[] = [];
  const parts = fillTemplate(fitPreposition(template, asText(writtenKeys.at_office)), (part) => {
    if (!part) return <Slot story={story} path={path} of={word} label={getVerbName(word.key)} />;
    const names = part.split("|");
    const name = names.find((alternative) => Object.hasOwn(writtenKeys, alternative)) ?? names.at(-1);
    const key = keys.find((candidate) => candidate.key === name);
    if (!key) return "…";
    // A name that only the text needs stays there; other alternatives follow as details, if they are written too.
    keysInSentence.push(
      key.key,
      ...keys
        .filter((candidate) => candidate.required && names.includes(candidate.key))
        .map((candidate) => candidate.key),
    );
    return (
      <Slot
        story={story}
        path={[...path, key.key]}
        of={key}
        label={keyLabel(key.key, word.key)}
        isOptional={!key.required}
      />
    );
  });
  return (
    <>
      {parts}
      <Details story={story} path={path} keys={keys} owner={word.key} shown={keysInSentence} />
    </>
  );
}

/** The outcome of a step. A plain success is shown only if the step had another outcome before the edits. */
function Outcome({ story, line: { id, row } }: { story: Story; line: EventLine }) {
  const before = story.latest === story.pinned ? row : findRow(story.pinned, id);
  const became = story.latest?.answer.steps.find(({ step }) => step === id)?.became;
  const outcome = row?.outcome ?? (before?.outcome === null ? null : became);
  if (!row || !outcome) return null;
  const earlierOutcome = before?.state === "on" && before.outcome?.en !== row.outcome?.en ? before.outcome : null;
  return (
    <p class={`outcome ${row.tone}`}>
      <span>{replaceIdsByNames(story, localise(outcome))}</span>
      {earlierOutcome && (
        <span class="was">{say("was", { outcome: replaceIdsByNames(story, localise(earlierOutcome)) })}</span>
      )}
    </p>
  );
}
