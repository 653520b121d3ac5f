// The needs of a consortium as a short form. Like a story, it is only a view of its text.
import { useState } from "preact/hooks";

import { DEFAULT_FILINGS, writeSlot } from "./changes";
import { openDialog } from "./dialog";
import { chooseInitialValue, officeName } from "./options";
import { RowProblems } from "./problems";
import type { Progress } from "./python";
import { focus, showTab } from "./screen";
import { OfficeCheckboxes, Setting } from "./settings";
import { type Key, site } from "./site";
import { Slot } from "./slots";
import type { Story } from "./story";
import { drop, put } from "./text";
import { asMapping, get } from "./values";
import { keyLabel, localise, lookUp, say } from "./words";

/** Further offices are collapsed, so that the needs stay in sight. */
const MAX_VISIBLE_OFFICES = 12;

/** The offices, the needs, and then what has a default: single keys, and each further group under its own heading. */
export function NeedsForm({ story }: { story: Story }) {
  const setting = (key: Key, owner = "") => (
    <Setting
      key={key.key}
      story={story}
      of={key}
      path={owner ? [owner, key.key] : [key.key]}
      label={keyLabel(key.key, owner || "needs")}
    />
  );
  const groups = site.needs.flatMap(({ key, shape }) => (shape.is === "group" ? [{ key, keys: shape.keys }] : []));
  return (
    <>
      {site.needs.map(
        (key) =>
          key.shape.is === "keyed" && (
            <Filings key={key.key} story={story} list={key.key} of={{ ...key, shape: key.shape.of }} />
          ),
      )}
      <section class="needs">
        <h2>{say("needs")}</h2>
        <ul>
          {groups
            .find(({ key }) => key === "needs")
            ?.keys.map((need) => (
              <Need key={need.key} story={story} of={need} />
            ))}
        </ul>
      </section>
      <section class="needs">
        <h2>{say("assumptions")}</h2>
        {site.needs.map(
          (key) => key.shape.is !== "keyed" && key.shape.is !== "group" && key.key !== "title" && setting(key),
        )}
      </section>
      {groups.map(
        ({ key, keys }) =>
          key !== "needs" && (
            <section key={key} class="needs">
              <h2>{keyLabel(key, "needs")}</h2>
              {keys.map((member) => setting(member, key))}
              {get(story.data, [key]) !== undefined && (
                <button class="quiet" onClick={() => writeSlot(story, [key], undefined)}>
                  {say("clear-group", { what: keyLabel(key, "needs") })}
                </button>
              )}
            </section>
          ),
      )}
      {story.isChanged && site.needs.map((key) => key.key === "title" && setting(key))}
    </>
  );
}

/** Offices, each with its filings in a year. */
function Filings({ story, list, of }: { story: Story; list: string; of: Key }) {
  const [isExpanded, setExpanded] = useState(false);
  const codes = () => Object.keys(asMapping(get(story.data, [list])));
  const tick = (code: string) => {
    const text = codes().includes(code)
      ? drop(story.text, [list, code])
      : put(story.text, [list, code], DEFAULT_FILINGS);
    // Keep the empty key: without it, the text would no longer be recognised as a needs file.
    story.edit(of.required && codes().join() === code ? put(story.text, [list], {}) : text);
  };
  const label = keyLabel(list, "needs");
  return (
    <div class="row setting" id={list}>
      <span>{label}</span>
      <p class="sentence" role="group" aria-label={label}>
        {codes()
          .slice(0, isExpanded ? undefined : MAX_VISIBLE_OFFICES)
          .map((code) => (
            <span key={code} class="detail">
              {officeName(story.data, code)}{" "}
              <Slot story={story} path={[list, code]} of={of} label={officeName(story.data, code)} />
            </span>
          ))}
        {codes().length > MAX_VISIBLE_OFFICES && (
          <button class="quiet" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
            {say(isExpanded ? "show-fewer" : "show-all", { count: codes().length })}
          </button>
        )}
        <button
          class="quiet"
          onClick={() => openDialog(label, () => <OfficeCheckboxes story={story} ticked={codes()} onTick={tick} />)}
        >
          {say("choose-offices")}
        </button>
      </p>
      <RowProblems story={story} path={[list]} />
    </div>
  );
}

function Need({ story, of }: { story: Story; of: Key }) {
  const path = ["needs", of.key];
  const value = get(story.data, path);
  const isSwitch = of.shape.is === "scalar" && of.shape.kind === "yes-no";
  const isTicked = value !== undefined && value !== "no";
  const label = keyLabel(of.key, "needs");
  const [before, after] = (lookUp("sentences", `needs.${of.key}`) ?? `${localise(of.meaning)}: {}`).split("{}");
  const tick = () =>
    writeSlot(story, path, isTicked ? undefined : (get(story.original?.data, path) ?? chooseInitialValue(story, of)));
  return (
    <li class={isTicked ? "row need" : "row need none"} id={`need-${of.key}`}>
      <input type="checkbox" aria-label={say("need", { what: label })} checked={isTicked} onChange={tick} />
      <p class="sentence">
        {before}
        {!isSwitch && (isTicked ? <Slot story={story} path={path} of={of} label={label} /> : "…")}
        {after}
      </p>
      <RowProblems story={story} path={path} />
    </li>
  );
}

/** Asks for advice, and then leads to its sheet. It stays one button, so that it keeps the focus. */
export function AdviceButton({ story }: { story: Story }) {
  const isBlocked = story.isRunRequested || story.problems.length > 0;
  const press = () => {
    if (story.isAnswered) {
      showTab("page");
      focus("h1");
    } else if (!isBlocked) story.requestRun();
  };
  return (
    <p class="advise">
      <button class="primary" aria-disabled={isBlocked} onClick={press}>
        {say(story.isAnswered ? "show-sheet" : "advise")}
      </button>
      {!story.isAnswered && <small>{say("advice-takes")}</small>}
    </p>
  );
}

/** The number of runs that advice will take is not known in advance, so there is no total. */
export function adviceProgress({ done, trial }: Progress): string {
  return `${say("runs-so-far", { done })} ${trial ? say("on-trial", { candidate: localise(trial) }) : ""}`;
}
