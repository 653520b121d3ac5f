// Steps and faults as sentences with slots. One without a sentence in the language files shows its meaning and its keys.
import type { ComponentChildren } from "preact";

import { addRow, type Detail, detailsOf } from "./changes";
import { ask, closing, Pick, useSearch } from "./dialog";
import { choiceOf, entries, formOf, inStoryWords, stepId, wordOf } from "./options";
import { RowProblems } from "./problems";
import { focus, screen } from "./screen";
import { type Key, site, type StepLine } from "./site";
import { Details, Slot, Typed } from "./slots";
import type { Run, Story } from "./story";
import { asMapping, dropEvent, get, type Mapping, type Path, swap } from "./text";
import { keyLabel, local, lookUp, nameOf, say } from "./words";

/** Common keys that have no slot in the sentence. */
const UNSHOWN = ["id", "at", "say", "why"];
const SIGNS = { done: "✓", refused: "✕", doubt: "!", open: "!" };

export function Rows({ story, list }: { story: Story; list: "steps" | "faults" }) {
  const rows = entries(story.data, list);
  return (
    <section class={list}>
      <header>
        <h2>{say(list)}</h2>
        <button class="quiet" onClick={() => ask(say(`pick-${list}`), () => <Menu story={story} list={list} />)}>
          {say(`add-${list}`)}
        </button>
      </header>
      <ol>
        {rows.map((entry, i) => (
          <Row key={i} story={story} list={list} i={i} entry={entry} />
        ))}
      </ol>
      {rows.length === 0 && <p class="none">{say(`no-${list}`)}</p>}
    </section>
  );
}

/** Every act or fault of the format, in the order of the language file. */
function Menu({ story, list }: { story: Story; list: string }) {
  const { field, finds } = useSearch();
  const order = Object.keys(site.words.en?.sentences ?? {});
  const rank = ({ key }: Key) => (order.includes(key) ? order.indexOf(key) : order.length);
  const about = (word: Key) =>
    word.meaning[screen.language] ??
    lookUp("sentences", word.key)?.replace(/\{(\w*).*?\}/g, (_, key: string) =>
      key ? `〈${keyLabel(key, word.key)}〉` : "…",
    );
  const words = choiceOf(list)
    .words.filter((word) => finds(nameOf(word.key), word.key, about(word)))
    .sort((one, other) => rank(one) - rank(other));
  const add = (word: Key) => {
    addRow(story, list, word);
    focus(`#${list}-${entries(story.data, list).length - 1} :is(.sentence select, .sentence input, .more)`);
  };
  return (
    <>
      {field}
      <div class="choices">
        {words.map((word) => (
          <Pick key={word.key} name={nameOf(word.key)} about={about(word)} onPick={() => add(word)} />
        ))}
      </div>
    </>
  );
}

function Row({ story, list, i, entry }: { story: Story; list: string; i: number; entry: Mapping }) {
  const path = [list, i];
  const called = say(`${list}-number`, { number: i + 1 });
  const choice = choiceOf(list);
  const word = wordOf(list, entry);
  const common = choice.keys.filter(({ key }) => !UNSHOWN.includes(key) && (key !== "ledger" || story.data?.ledgers));
  const details = [
    ...(word ? detailsOf(story, word.shape, [...path, word.key]) : []),
    ...detailsOf(story, { is: "group", keys: common, exclusive: choice.exclusive }, path),
  ];
  const move = (to: number) =>
    closing(() => {
      story.edit(swap(story.text, list, Math.min(i, to)));
      focus(`#${list}-${to} .more`);
    });
  const remove = closing(() => {
    story.edit(dropEvent(story.text, path));
    focus(`.${list} header button`);
  });
  const Tools = () => (
    <>
      <p class="tools">
        {i > 0 && <button onClick={move(i - 1)}>↑ {say("up")}</button>}
        {i < entries(story.data, list).length - 1 && <button onClick={move(i + 1)}>↓ {say("down")}</button>}
        <button onClick={remove}>✕ {say("remove")}</button>
      </p>
      <DetailMenu details={details} owner={word?.key} />
    </>
  );
  return (
    <li class="row" id={`${list}-${i}`}>
      <span class="number" aria-hidden="true">
        {i + 1}
      </span>
      <span class="when">
        <Typed
          story={story}
          path={[...path, "at"]}
          label={say("when", { row: called })}
          empty={say((list === "steps" && i > 0) || entry.after ? "then" : "at-start")}
          isOptional
        />
      </span>
      <div role="group" aria-label={called}>
        <p class="sentence">
          {word ? <Sentence story={story} word={word} path={[...path, word.key]} /> : say("only-yaml")}
          <Details story={story} path={path} keys={choice.keys} shown={UNSHOWN} />
        </p>
        {list === "steps" && <Outcome story={story} step={stepId(entry, i)} />}
      </div>
      <More on={called} Body={Tools} />
      <RowProblems story={story} path={path} details={details} />
    </li>
  );
}

export function More({ on, Body }: { on: string; Body: () => ComponentChildren }) {
  const title = say("more-on", { row: on });
  return (
    <button class="more" aria-label={title} onClick={() => ask(title, Body)}>
      ⋯
    </button>
  );
}

export function DetailMenu({ details, owner }: { details: Detail[]; owner?: string }) {
  if (details.length === 0) return null;
  return (
    <>
      <h3>{say("add-detail")}</h3>
      <div class="choices">
        {details.map(({ key, add }) => (
          <Pick key={key.key} name={keyLabel(key.key, owner)} about={key.meaning[screen.language]} onPick={add} />
        ))}
      </div>
    </>
  );
}

function Sentence({ story, word, path }: { story: Story; word: Key; path: Path }) {
  const value = get(story.data, path);
  const shape = formOf(word.shape, value);
  const keys = shape.is === "group" ? shape.keys : [];
  const written = asMapping(value);
  const fits = (template = "") => template !== "" && template.includes("{}") !== (shape.is === "group");
  const worded = [...Object.keys(written).map((key) => `${word.key}.${key}`), word.key].map((name) =>
    lookUp("sentences", name),
  );
  const meaning = word.meaning[screen.language] ?? nameOf(word.key);
  const template = worded.find(fits) ?? `${meaning.replace(/[{}]/g, "")}:${shape.is === "group" ? "" : " {}"}`;
  const shown: string[] = [];
  const parts = template.split(/\{(.*?)\}/).map((part, i) => {
    if (i % 2 === 0) return part;
    if (!part) return <Slot key={part} story={story} path={path} of={word} label={nameOf(word.key)} />;
    const names = part.split("|");
    const name = names.find((one) => Object.hasOwn(written, one)) ?? names.at(-1);
    const key = keys.find((one) => one.key === name);
    if (!key) return "…";
    // A name that only the text needs stays there; other alternatives follow as details, if they are written too.
    shown.push(key.key, ...keys.filter((one) => one.required && names.includes(one.key)).map((one) => one.key));
    return (
      <Slot
        key={part}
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
      <Details story={story} path={path} keys={keys} owner={word.key} shown={shown} />
    </>
  );
}

/** What became of a step and, if that differs, what had become of it before. */
function Outcome({ story, step }: { story: Story; step: string }) {
  const lineOf = (run: Run | null) => run?.answer.steps.find((line) => line.step === step);
  const [now, before] = [lineOf(story.now), lineOf(story.pinned)];
  if (!now) return null;
  const told = ({ when, became }: StepLine) =>
    [local(when), inStoryWords(story, local(became))].filter(Boolean).join(" · ");
  const differs = before && told(before) !== told(now);
  return (
    <p class={`outcome ${now.tone}`}>
      <span>
        {SIGNS[now.tone]} {told(now)}
      </span>
      {differs && (
        <span class="was">
          {say("was", { outcome: before.became.en === now.became.en ? local(before.when) : told(before) })}
        </span>
      )}
    </p>
  );
}
