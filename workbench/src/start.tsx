// The start page: the user chooses a question and fills its blanks, which opens the shortest story that answers it.
import { useState } from "preact/hooks";

import { officeOption, OfficeSlot } from "./country";
import { CERTIFICATE_FRAGMENT, fragmentOf, START_FRAGMENT } from "./link";
import { fitPreposition, getCountryName } from "./offices";
import { openStory, sanitiseName } from "./route";
import { focus, screen } from "./screen";
import { site } from "./site";
import { Story } from "./story";
import { getOwn } from "./values";
import { lookUp, say } from "./words";

export const ADVICE_FRAGMENT = fragmentOf("three-offices");

/** The questions that have a page of their own. */
const OWN_PAGES = { advice: ADVICE_FRAGMENT, certificate: CERTIFICATE_FRAGMENT };

const BLANK = /\[(.*?)\]/;
const DEFAULT_NAME = "NOVA";
/** The other offices of a story, in the order of `$second`, `$third` and `$fourth`. */
const PARTNERS = ["EM", "GB", "JP", "US"];

/** Split a question into its text (even indexes) and its blanks (odd indexes). */
const splitAtBlanks = (key: string, day = "[day]") => say(`start-${key}`).replace("[day]", day).split(BLANK);

/** The day that a story asks about, in words. */
function formatAskedDay(starter: string): string | undefined {
  const [, day] = /as_of: ([\d-]+)/.exec(starter) ?? [];
  const language = screen.language === "en" ? "en-GB" : lookUp("language", "tag");
  return day && new Date(day).toLocaleDateString(language, { dateStyle: "long", timeZone: "UTC" });
}

export function Start() {
  const key = screen.starter;
  const starter = getOwn(site.front.starters, key);
  if (starter) return <Form key={key} question={key} starter={starter} />;
  const keys = Object.keys(site.front.starters);
  const isOnRight = (question: string) => site.front.starters[question]?.includes("$name");
  const groups = {
    "on-rights": [...keys.filter(isOnRight), "certificate"],
    "on-consortium": [...keys.filter((question) => !isOnRight(question)), "advice"],
  };
  return (
    <main class="start">
      <h1 tabIndex={-1}>{say("what-to-know")}</h1>
      <div>
        {Object.entries(groups).map(([group, questions]) => (
          <section key={group}>
            <h2>{say(group)}</h2>
            <ul>
              {questions.map((question) => (
                <li key={question}>
                  <a href={getOwn(OWN_PAGES, question) ?? `${START_FRAGMENT}/${question}`}>
                    {splitAtBlanks(question).map((piece, i) =>
                      i % 2 ? <span key={i}>{say(`blank-${piece}`)}</span> : piece,
                    )}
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
  const [name, setName] = useState(DEFAULT_NAME);
  // The day becomes a slot in the story.
  const pieces = splitAtBlanks(question, formatAskedDay(starter));
  const hasName = starter.includes("$name");
  const begin = (code: string) => {
    const words = name.trim() || DEFAULT_NAME;
    const fillBlank = (blank: string) => (blank === "office" ? officeOption(code).label : words);
    const template = lookUp("page", `started-${question}`) ?? say(`start-${question}`);
    const titlePieces = fitPreposition(template, code).split(BLANK);
    const title = titlePieces.map((piece, i) => (i % 2 === 0 ? piece : fillBlank(piece)));
    openStory(findFreeName(`${hasName ? words : question} ${code}`), fillStarter(starter, title.join(""), words, code));
  };
  const withLaw = Object.keys(site.offices).filter((code) => site.offices[code]?.hasLaw);
  const office = (
    <OfficeSlot
      label={say("blank-office")}
      shown=""
      placeholder={say("country-or-office")}
      options={withLaw
        .sort((first, second) => getCountryName(first).localeCompare(getCountryName(second)))
        .map(officeOption)}
      onPick={begin}
    />
  );
  const renderNameInput = (blank: string) => (
    <span class="slot typed" data-text={name || DEFAULT_NAME}>
      <input
        id="name"
        size={1}
        maxLength={60}
        aria-label={say(`blank-${blank}`)}
        placeholder={DEFAULT_NAME}
        value={name}
        onFocus={(event) => event.currentTarget.select()}
        onInput={(event) => setName(event.currentTarget.value)}
        onKeyDown={(event) => event.key === "Enter" && !event.isComposing && focus("[role=combobox]")}
      />
    </span>
  );
  const renderBlank = (blank: string) => (blank === "office" ? office : renderNameInput(blank));
  return (
    <main class="start">
      <h1 tabIndex={-1} class="unseen">
        {say("title-start")}
      </h1>
      <p class="form">{pieces.map((piece, i) => (i % 2 === 0 ? piece : renderBlank(piece)))}</p>
      <p class="none">{say(hasName ? "fill-both" : "fill-office")}</p>
      <p>
        <a href={START_FRAGMENT}>{say("choose-question")}</a>
      </p>
    </main>
  );
}

/** Fill a starter's placeholders in one pass, so that a `$` in the user's words stays as it is. */
function fillStarter(starter: string, title: string, name: string, office: string): string {
  const [second, third, fourth] = PARTNERS.filter((code) => code !== office);
  const texts = Object.entries({ title, name });
  const quoted = Object.fromEntries(texts.map(([key, text]) => [key, JSON.stringify(text)]));
  const values = { ...quoted, office, second, third, fourth };
  return starter.replace(
    /\$(\w+)/g,
    (placeholder, key: string) => getOwn<string | undefined>(values, key) ?? placeholder,
  );
}

/** A name that no other story has. */
function findFreeName(words: string): string {
  const stem = sanitiseName(words.toLowerCase().replace(/\s+/g, "-"));
  let name = stem;
  for (let number = 2; Story.exists(name); number++) name = `${stem}-${number}`;
  return name;
}
