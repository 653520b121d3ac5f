// Start your own: choose a question, and fill its slots. That opens the shortest story that answers it.
import { useState } from "preact/hooks";

import { officeOption, OfficeSlot } from "./country";
import { CERTIFICATE_FRAGMENT, fragmentOf, START_FRAGMENT } from "./link";
import { countryOf } from "./offices";
import { openStory, plainName } from "./route";
import { focus, screen } from "./screen";
import { site } from "./site";
import { Story } from "./story";
import { own } from "./text";
import { lookUp, say } from "./words";

export const ADVICE_FRAGMENT = fragmentOf("three-offices");

/** The questions that have a page of their own. */
const ELSEWHERE = { advice: ADVICE_FRAGMENT, certificate: CERTIFICATE_FRAGMENT };

const BLANK = /\[(.*?)\]/;
const FIRST_NAME = "NOVA";
/** The other offices of a story, in the order of `$second`, `$third` and `$fourth`. */
const PARTNERS = ["EM", "GB", "JP", "US"];

/** The question in pieces: words, a slot, words, and so on. */
const piecesOf = (key: string, day = "[day]") => say(`start-${key}`).replace("[day]", day).split(BLANK);

/** The day that a story asks about, in words. */
function dayOf(starter: string): string | undefined {
  const [, day] = /as_of: ([\d-]+)/.exec(starter) ?? [];
  const language = screen.language === "en" ? "en-GB" : lookUp("language", "tag");
  return day && new Date(day).toLocaleDateString(language, { dateStyle: "long", timeZone: "UTC" });
}

export function Start() {
  const key = screen.starter;
  const starter = own(site.front.starters, key);
  if (starter) return <Form key={key} question={key} starter={starter} />;
  const keys = Object.keys(site.front.starters);
  const isOnRight = (one: string) => site.front.starters[one]?.includes("$name");
  const groups = {
    "on-rights": [...keys.filter(isOnRight), "certificate"],
    "on-consortium": [...keys.filter((one) => !isOnRight(one)), "advice"],
  };
  return (
    <main class="start">
      <h1 tabIndex={-1}>{say("what-to-know")}</h1>
      <div>
        {Object.entries(groups).map(([group, questions]) => (
          <section key={group}>
            <h2>{say(group)}</h2>
            <ul>
              {questions.map((one) => (
                <li key={one}>
                  <a href={own(ELSEWHERE, one) ?? `${START_FRAGMENT}/${one}`}>
                    {piecesOf(one).map((piece, i) => (i % 2 ? <span key={i}>{say(`blank-${piece}`)}</span> : piece))}
                  </a>
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
    </main>
  );
}

function Form({ question, starter }: { question: string; starter: string }) {
  const [name, setName] = useState(FIRST_NAME);
  // The day becomes a slot in the story.
  const pieces = piecesOf(question, dayOf(starter));
  const hasName = starter.includes("$name");
  const begin = (code: string) => {
    const words = name.trim() || FIRST_NAME;
    const title = (lookUp("page", `started-${question}`)?.split(BLANK) ?? pieces).map((piece, i) =>
      i % 2 === 0 ? piece : piece === "office" ? officeOption(code).label : words,
    );
    openStory(freeName(`${hasName ? words : question} ${code}`), filled(starter, title.join(""), words, code));
  };
  const withLaw = Object.keys(site.offices).filter((code) => site.offices[code]?.hasLaw);
  const office = (
    <OfficeSlot
      label={say("blank-office")}
      shown=""
      placeholder={say("country-or-office")}
      options={withLaw.sort((one, other) => countryOf(one).localeCompare(countryOf(other))).map(officeOption)}
      onPick={begin}
    />
  );
  const named = (blank: string) => (
    <span class="slot typed" data-text={name || FIRST_NAME}>
      <input
        id="name"
        size={1}
        maxLength={60}
        aria-label={say(`blank-${blank}`)}
        placeholder={FIRST_NAME}
        value={name}
        onFocus={(event) => event.currentTarget.select()}
        onInput={(event) => setName(event.currentTarget.value)}
        onKeyDown={(event) => event.key === "Enter" && !event.isComposing && focus("[role=combobox]")}
      />
    </span>
  );
  return (
    <main class="start">
      <h1 tabIndex={-1} class="unseen">
        {say("title-start")}
      </h1>
      <p class="form">{pieces.map((piece, i) => (i % 2 === 0 ? piece : piece === "office" ? office : named(piece)))}</p>
      <p class="none">{say(hasName ? "fill-both" : "fill-office")}</p>
      <p>
        <a href={START_FRAGMENT}>{say("other-question")}</a>
      </p>
    </main>
  );
}

/** In one pass, so that a `$` in the user's words stays as it is. */
function filled(starter: string, title: string, name: string, office: string): string {
  const [second, third, fourth] = PARTNERS.filter((code) => code !== office);
  const texts = Object.entries({ title, name, description: say("shortest-story") });
  const quoted = Object.fromEntries(texts.map(([key, text]) => [key, JSON.stringify(text)]));
  const values = { ...quoted, office, second, third, fourth };
  return starter.replace(/\$(\w+)/g, (whole, key: string) => own<string | undefined>(values, key) ?? whole);
}

/** A name that no other story has. */
function freeName(words: string): string {
  const stem = plainName(words.toLowerCase().replace(/\s+/g, "-"));
  let name = stem;
  for (let number = 2; Story.exists(name); number++) name = `${stem}-${number}`;
  return name;
}
