// The panel "What changed": the user's edits in words, the earlier answer, and the buttons to undo.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";

import { isHiddenJump } from "./days";
import { openDialog } from "./dialog";
import { type EventLine, listEventLines, findRow } from "./lines";
import { replaceIdsByNames, findVerb } from "./options";
import { withoutInvented } from "./prose";
import { asNoResult, NoResult } from "./python";
import { listRenamedParties, withCurrentIds } from "./renames";
import { focus } from "./screen";
import type { Answer, Differences } from "./site";
import { fillTemplate } from "./slots";
import type { Run, Story } from "./story";
import { Numeral } from "./switch";
import { switchedOff } from "./text";
import { entries, get, isSame, type Mapping } from "./values";
import { formatPathLabel, withSeparators, localise, lookUp, getVerbName, say, explainNoResult } from "./words";

/** Further edits of one kind are only counted. */
const MAX_NAMED_EDITS = 3;

export function WhatChanged({ story }: { story: Story }) {
  const { pinned, latest: now, before } = story;
  if (pinned ? pinned.text === story.text : story.undoStack.length === 0) return null;
  const refocusAfter = (action: () => void) => () => {
    action();
    if (!document.querySelector(".what-changed")) focus("h1");
  };
  return (
    <div class="what-changed">
      <dt>{say("what-changed")}</dt>
      <dd>
        {pinned && <Edits story={story} pinned={pinned} />}
        {story.isAnswered && now && before && <EarlierAnswer now={now.answer} before={before.answer} />}
        <span class="actions">
          {story.isAnswered && now && pinned && now.answer.traceHash && (
            <button
              class="link"
              onClick={() =>
                openDialog(say("other-answers"), () => <OtherAnswers story={story} now={now} earlier={pinned} />)
              }
            >
              {say("other-answers")}
            </button>
          )}
          {story.shippedText && story.undoStack.at(-1) !== story.shippedText && (
            <button class="link" onClick={refocusAfter(() => story.discard())}>
              {say("discard")}
            </button>
          )}
          {/* It keeps its place, or one click too many would hit "Discard changes". */}
          <button class="link" aria-disabled={story.undoStack.length === 0} onClick={refocusAfter(story.undo)}>
            {say("undo")}
          </button>
        </span>
      </dd>
    </div>
  );
}

/** The earlier answer, in its shortest form that differs from the current one. */
export function EarlierAnswer({ now, before }: { now: Answer; before: Answer }) {
  const listForms = ({ sentences, questions: [first] }: Answer) =>
    [first?.short, ...(first?.answer ?? []), ...sentences].map((text) => (text ? localise(text) : ""));
  const currentForms = listForms(now);
  const earlierForms = listForms(before);
  const [first] = now.questions;
  const [earlier] = before.questions;
  // Equal values may differ in wording, such as in a waiting time.
  const isEqual = first?.value ? first.value === earlier?.value : isSame(currentForms, earlierForms);
  const differing = earlierForms.find((form, i) => form && form !== currentForms[i]);
  if (isEqual || !differing)
    return <span class="before">{say(isSame(now.sentences, before.sentences) ? "same" : "same-but")}</span>;
  return (
    <span class="before">
      {fillTemplate(lookUp("page", "before") ?? "", () => (
        <b>{differing.replace(/[.。]$/, "")}</b>
      ))}
      {first && !isSame(now.basis, before.basis) && ` ${say("other-seeds")}`}
    </span>
  );
}

/** A step or fault with its date, but without the id that the form may add and the captions that it may drop. */
function getContent({ list, i, value }: EventLine, data: Mapping | null) {
  const all = entries(data, list);
  return [{ ...value, id: undefined, label: undefined, why: undefined }, isHiddenJump(all, i - 1) && all[i - 1]?.jump];
}

/** The changed keys that have no description of their own. A rename also changes the names, the title and captions. */
function listChangedKeys(before: Mapping | null, after: Mapping | null, { hasRenames }: { hasRenames: boolean }) {
  const describedKeys = ["steps", "faults", "switched_off", "ask"];
  const renamedKeys = hasRenames ? ["name", "title", "label", "why"] : [];
  const serialise = (data: Mapping | null, key: string) =>
    JSON.stringify({ [key]: get(data, [key]) }, (name, value: unknown) =>
      renamedKeys.includes(name) ? undefined : value,
    );
  return Object.keys({ ...before, ...after }).filter(
    (key) => !describedKeys.includes(key) && serialise(before, key) !== serialise(after, key),
  );
}

function Edits({ story, pinned }: { story: Story; pinned: Run }) {
  const { data, latest: now } = story;
  const currentLines = listEventLines(story, now);
  const pinnedData = withCurrentIds(pinned.data, pinned.data, data);
  const pinnedLines = listEventLines({ data: pinnedData }, pinned);
  const renames = listRenamedParties(pinned.data, data);
  const findCounterpart = (line: EventLine, lines: EventLine[]) => lines.find(({ id }) => id === line.id);
  const renderEvent = (line: EventLine) => (
    <>
      {line.row
        ? replaceIdsByNames(story, localise(line.row.name), currentLines.includes(line) ? data : pinned.data)
        : getVerbName(findVerb(line.list, line.value)?.key ?? "").toLowerCase()}
      {currentLines.includes(line) && <Numeral line={line} />}
    </>
  );
  const renderSwitchesOnlyIn = (ids: string[], otherIds: string[]) =>
    ids
      .filter((id) => !otherIds.includes(id))
      .flatMap((id): ComponentChildren[] => {
        const line = currentLines.find((candidate) => candidate.id === id);
        if (line) return [renderEvent(line)];
        const isRemovedEvent = pinnedLines.some((candidate) => candidate.id === id);
        if (isRemovedEvent) return [];
        const row = findRow(now, id) ?? findRow(pinned, id);
        if (row) return [localise(row.name)];
        return [id.startsWith("assume.") ? say("an-assumption") : id];
      });
  const isChanged = (line: EventLine) => {
    const earlier = findCounterpart(line, pinnedLines);
    return earlier && !isSame(getContent(earlier, pinnedData), getContent(line, data));
  };
  const listCommonSteps = (lines: EventLine[], others: EventLine[]) =>
    lines
      .filter((line) => line.list === "steps" && findCounterpart(line, others))
      .sort((first, second) => first.i - second.i)
      .map(({ id }) => id);
  const isQuestionChanged = story.isAnswered && story.before !== pinned;
  const changedKeys = listChangedKeys(pinnedData, data, { hasRenames: renames.length > 0 });
  const edits: Record<string, ComponentChildren[]> = {
    "you-switched-off": renderSwitchesOnlyIn(switchedOff(data), switchedOff(pinned.data)),
    "you-switched-on": renderSwitchesOnlyIn(switchedOff(pinned.data), switchedOff(data)),
    "you-renamed": renames.map(([from, to]) =>
      say("renamed", { from: withoutInvented(from), to: withoutInvented(to) }),
    ),
    "you-added": currentLines.filter((line) => !findCounterpart(line, pinnedLines)).map(renderEvent),
    "you-removed": pinnedLines.filter((line) => !findCounterpart(line, currentLines)).map(renderEvent),
    "you-changed": [
      ...(isQuestionChanged ? [say("the-question")] : []),
      ...currentLines.filter(isChanged).map(renderEvent),
      ...(isSame(listCommonSteps(currentLines, pinnedLines), listCommonSteps(pinnedLines, currentLines))
        ? []
        : [say("the-order")]),
      ...changedKeys.map((key) =>
        key === "assume" ? say("the-assumed-law") : say("label", { text: formatPathLabel([key]) }),
      ),
    ],
  };
  const editsByKind = data && pinned.data ? Object.entries(edits).filter(([, items]) => items.length > 0) : [];
  if (editsByKind.length === 0) editsByKind.push(["you-changed", [say("the-text")]]);
  const abridge = (items: ComponentChildren[]) =>
    items.length > MAX_NAMED_EDITS + 1
      ? [...items.slice(0, MAX_NAMED_EDITS), say("and-more", { count: items.length - MAX_NAMED_EDITS })]
      : items;
  return editsByKind.map(([key, items]) => (
    <span key={key}>{fillTemplate(lookUp("page", key) ?? "", () => withSeparators(abridge(items)))} </span>
  ));
}

/** The other answers that changed. Python asks every question of both runs, which is slow, so only on request. */
function OtherAnswers({ story, now, earlier }: { story: Story; now: Run; earlier: Run }) {
  const [differences, setDifferences] = useState<Differences | NoResult | null>(null);
  useEffect(() => void story.differences(now, earlier).catch(asNoResult).then(setDifferences), []);
  if (!differences || differences instanceof NoResult)
    return <p role="status">{differences ? explainNoResult(differences) : say("working")}</p>;
  return (
    <div class="differences" role="status">
      {differences.lines.map((line, i) => (
        <p key={i}>
          {localise(line.question)} <b>{localise(line.now)}</b>
          <small>{say("was", { outcome: localise(line.before) })}</small>
        </p>
      ))}
      <p class="none">{say("answers-same", { count: differences.same })}</p>
    </div>
  );
}
