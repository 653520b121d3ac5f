// The lists of the front page: all questions by stream, or the results of a search with the best first.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";

import { summariseAnswer } from "./catalogue";
import { officeOption } from "./country";
import { findOwnText } from "./draft";
import type { Match, SearchResult } from "./finder";
import { deriveOwnScenario } from "./inherited";
import { fragmentOf, START_FRAGMENT } from "./link";
import { findCase, findShipped, listQuestions, type Localized, type Question, site } from "./site";
import { asText } from "./values";
import { formatList, langOf, localise, say } from "./words";

/** Matches that only come near the query soon become arbitrary. */
const MAX_NEAREST = { question: 5, case: 2 };
/** Further cases are collapsed. */
const MAX_VISIBLE_CASES = 6;

/** The title of a scenario that is kept in this browser, as its own page shows it. */
export const findOwnTitle = (id: string) => asText(deriveOwnScenario(findOwnText(id) ?? "").data?.title) || id;

export function AllQuestions({ streams, isOpen }: { streams: { id: string; name: string }[]; isOpen: boolean }) {
  return (
    <>
      <h2 class="count">{say("all-questions", { total: listQuestions().length })}</h2>
      <div class="all">
        {streams.map(({ id, name }) => {
          const inStream = listQuestions().filter((question) => site.front.streams[question.name] === id);
          return (
            inStream.length > 0 && (
              <details key={id} open={isOpen}>
                <summary>
                  {name} <span>{inStream.length}</span>
                </summary>
                <ul>
                  {inStream.map((question) => (
                    <QuestionListItem key={question.name} question={question} offices={[]} />
                  ))}
                </ul>
              </details>
            )
          );
        })}
      </div>
    </>
  );
}

export function SearchResults({ matches, isNearest, terms, unknownWords }: SearchResult) {
  const listMatches = (kind: "question" | "case") =>
    matches.filter(({ document }) => document.kind === kind).slice(0, isNearest ? MAX_NEAREST[kind] : undefined);
  const [questions, cases] = [listMatches("question"), listMatches("case")];
  const isEmpty = questions.length + cases.length === 0;
  const quotedWords = unknownWords.map((text) => say("label", { text }));
  return (
    <>
      <div class="terms" aria-live="polite">
        {terms.map(({ key, term, area, meaning, isModelled }) => (
          <p key={key} class={isModelled ? "term" : "term uncovered"}>
            <b>{localise(term)}</b> <span class={isModelled ? "none" : "assumed"}>{localise(area)}</span>{" "}
            {localise(meaning)}
          </p>
        ))}
        {quotedWords.length > 0 && (
          <p class="term uncovered">{say("not-covered", { words: formatList(quotedWords) })}</p>
        )}
        {isEmpty && <h2 class="count">{say("none-found")}</h2>}
        {questions.length > 0 && (
          <h2 class="count">
            {say(isNearest ? "nearest" : "found", { count: questions.length, total: listQuestions().length })}
          </h2>
        )}
      </div>
      {questions.length > 0 && (
        <ol class="all">
          {questions.map(({ document: { name }, offices }) => {
            const question = findShipped(name);
            return question && <QuestionListItem key={name} question={question} offices={offices} />;
          })}
        </ol>
      )}
      {cases.length > 0 && <Cases matches={cases} title={say(isNearest ? "nearest-cases" : "cases")} />}
      {(isEmpty || isNearest) && (
        <p class="nothing">
          {say("ask-yourself")} <a href={START_FRAGMENT}>{say("title-start")} →</a>
        </p>
      )}
    </>
  );
}

function Cases({ matches, title }: { matches: Match[]; title: string }) {
  const [isExpanded, setExpanded] = useState(false);
  return (
    <>
      <h2 class="count">
        {title} <small>{say("about-cases")}</small>
      </h2>
      <ol class="cases" lang="en">
        {matches.slice(0, isExpanded ? undefined : MAX_VISIBLE_CASES).map(({ document: { name } }) => (
          <li key={name}>
            <a href={fragmentOf(name)}>
              <Entry name={name} title={{ en: findCase(name)?.title ?? "" }}>
                {findCase(name)?.answer}
              </Entry>
            </a>
          </li>
        ))}
      </ol>
      {matches.length > MAX_VISIBLE_CASES && (
        <button class="link" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {say(isExpanded ? "show-fewer" : "show-all", { count: matches.length })}
        </button>
      )}
    </>
  );
}

/** Split into the answer and its reason, at a colon or a full stop. Chinese also has colons within an answer. */
function splitAnswer(gist: Localized): string[] {
  const hasReason = /[:.] /.test(gist.en);
  return (hasReason && /^(.*?(?:[:.] |[：。]))(.*)/s.exec(localise(gist))?.slice(1)) || [localise(gist)];
}

/** A shipped title and answer. An edited scenario has its own title instead, and no answer, which would need a run. */
function Entry({ name, title, children }: { name: string; title: Localized; children: ComponentChildren }) {
  const isEdited = findOwnText(name) !== null;
  const ownTitle = isEdited ? findOwnTitle(name) : title.en;
  const shownTitle = ownTitle === title.en ? title : { en: ownTitle };
  return (
    <>
      <span lang={langOf(shownTitle)}>{localise(shownTitle)}</span> {isEdited ? <i>{say("changed")}</i> : children}
    </>
  );
}

function QuestionListItem({ question, offices }: { question: Question; offices: string[] }) {
  const { title, register } = question.answer;
  const [first, rest] = splitAnswer(summariseAnswer(question));
  return (
    <li>
      <a href={fragmentOf(question.name)}>
        <Entry name={question.name} title={title}>
          <strong class={register === "whole" ? "" : "broken"}>{first}</strong>
          {rest}
        </Entry>
        {offices.length > 0 && <i>{offices.map((code) => officeOption(code).label).join(", ")}</i>}
      </a>
    </li>
  );
}
