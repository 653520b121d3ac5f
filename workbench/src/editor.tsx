// The story editor beside the answer: description, settings, steps and faults in time order, and expectations.
import { useLayoutEffect, useState } from "preact/hooks";

import { ComparedOptions } from "./compared";
import { openDialog } from "./dialog";
import { FileButton } from "./files";
import { AddAssumptionButton, Law } from "./law";
import { MAX_FILE_BYTES, formatSize } from "./limits";
import { listEventLines, listCollapsedSteps, hasProblem, type Line, listSettingLines } from "./lines";
import { AddButton, EventRow } from "./rows";
import { Consortium, Holdings, Parties, SettingMenu, SettingRow } from "./settings";
import type { Localized } from "./site";
import type { Story } from "./story";
import { asMapping, asText, get, isSame, type Mapping } from "./values";
import { langOf, localise, say } from "./words";

const VERDICT_SIGNS = { holds: "✓", fails: "✕", open: "?", "set-aside": "–" };
/** These settings define the story, so they are always visible although they have no switch. */
const ALWAYS_VISIBLE = ["ledgers", "links", "motions"];

export function Editor({ story }: { story: Story }) {
  const [areStepsOpen, setStepsOpen] = useState(false);
  const [areSettingsOpen, setSettingsOpen] = useState(false);
  useRestoredFocus();
  const events = listEventLines(story, story.latest);
  const folded = listCollapsedSteps(story, events);
  const areAllWithoutEffect = folded.every(({ id }) => story.hint(id)?.finding === "same");
  const countParties = (data: Mapping | null) => Object.keys(asMapping(data?.parties)).length;
  const hasNewParty = story.pinned && countParties(story.data) > countParties(story.pinned.data);
  const isShown = ({ id, path, value, row }: Line) =>
    areSettingsOpen ||
    row ||
    ALWAYS_VISIBLE.includes(String(path[0])) ||
    hasProblem(story, path) ||
    (story.mattered.has(id) && value !== undefined) ||
    (story.pinned && !isSame(value, get(story.pinned.data, path)));
  return (
    <>
      <header>
        <h2>{say(story.shippedText ? "the-story" : "your-story")}</h2>{" "}
        <button class="link" aria-expanded={areSettingsOpen} onClick={() => setSettingsOpen(!areSettingsOpen)}>
          {say("all-settings")}
        </button>
      </header>
      <Description story={story} />

      <ul class="rows">
        <Consortium story={story} />
        {listSettingLines(story)
          .filter(isShown)
          .map((line) => (
            <SettingRow key={line.path.join(".") || line.id} story={story} line={line} />
          ))}
      </ul>
      {(areSettingsOpen || hasNewParty || hasProblem(story, ["parties"])) && <Parties story={story} />}
      <Holdings story={story} />
      <ComparedOptions story={story} areAllShown={areSettingsOpen} />
      {areSettingsOpen && (
        <>
          <p class="dropzone">
            {say("drop-register", { most: formatSize(MAX_FILE_BYTES) })} <FileButton label={say("choose-file")} />
          </p>
          <p class="end">
            <button class="link" onClick={() => openDialog(say("pick-setting"), () => <SettingMenu story={story} />)}>
              {say("add-setting")}
            </button>
            {story.latest?.answer.law.rows.length === 0 && <AddAssumptionButton story={story} />}
          </p>
        </>
      )}
      <ol class="rows">
        {events
          .filter((line) => areStepsOpen || !folded.includes(line))
          .map((line, i, all) => (
            <EventRow key={all.findIndex(({ id }) => id === line.id) === i ? line.id : i} story={story} line={line} />
          ))}
      </ol>
      {folded.length > 0 && (
        <button class="fold" aria-expanded={areStepsOpen} onClick={() => setStepsOpen(!areStepsOpen)}>
          {say(areAllWithoutEffect ? "idle-steps" : "other-steps", { count: folded.length })}
        </button>
      )}
      <div class="end">
        <AddButton story={story} list="steps" />
        <AddButton story={story} list="faults" />
        <Expectations story={story} />
      </div>
      <Law story={story} />
    </>
  );
}

/** Restore the focus after a render: in most browsers, a row that moves to another position loses it. */
function useRestoredFocus(): void {
  const focused = document.activeElement;
  useLayoutEffect(() => {
    if (focused instanceof HTMLElement && document.activeElement === document.body) focused.focus();
  });
}

/** The title in the text; with its translations while it is that of the shipped question. */
export function getTitle({ name, own, original }: Story): Localized {
  const written = asText(own.data?.title) || name;
  return original && written === original.data?.title ? original.answer.title : { en: written };
}

/** The story's description: only its first sentence, until it is expanded. */
function Description({ story }: { story: Story }) {
  const [isOpen, setOpen] = useState(false);
  const written = asText(story.own.data?.description).trim();
  const isRunCurrent = story.latest?.answer.description.en.trim() === written;
  const description = (isRunCurrent && story.latest?.answer.description) || { en: written };
  const fullText = localise(description);
  if (!fullText) return null;
  const opening =
    /^.{50,}?(?:[.:](?= )|[。：])/s.exec(fullText)?.[0].replace(/:$/, ".").replace(/：$/, "。") ?? fullText;
  return (
    <p class="description">
      <span lang={langOf(description)}>{isOpen ? fullText : opening}</span>{" "}
      {opening !== fullText && (
        <button class="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {say(isOpen ? "less" : "more")}
        </button>
      )}
    </p>
  );
}

function Expectations({ story }: { story: Story }) {
  const expectations = story.latest?.answer.expectations;
  if (!expectations || expectations.state === "none" || story.own.hasOnlyInherited) return null;
  const { state, said: summary, lines } = expectations;
  return (
    <details class={`expectations ${state}`}>
      <summary>{localise(summary)}</summary>
      <ul>
        {lines.map((line, i) => (
          <li key={i} class={line.verdict}>
            <span role="img" aria-label={say(`verdict-${line.verdict}`)}>
              {VERDICT_SIGNS[line.verdict]}
            </span>
            <span>
              {localise(line.said)}
              {line.observed && line.verdict !== "holds" && <small>{localise(line.observed)}</small>}
            </span>
          </li>
        ))}
      </ul>
    </details>
  );
}
