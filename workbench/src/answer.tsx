// The answer panel: the answer, its grounds, and Python's progress. An answer to an earlier text is marked outdated,
// and none is shown beside an error.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";

import { QuestionHeading } from "./asked";
import { EarlierAnswer, WhatChanged } from "./changed";
import { AllSeedsButton, ComparisonTable } from "./comparison";
import { FileButton } from "./files";
import { findDecisiveReform, MissingFacts } from "./law";
import { listEventLines, findRow } from "./lines";
import { ChangedMeasures, Measures } from "./measures";
import { AdviceButton, adviceProgress } from "./needs";
import { Network } from "./network";
import { replaceIdsByNames } from "./options";
import { Picture, playhead } from "./picture";
import { hasRow, OtherProblems } from "./problems";
import { python } from "./python";
import { listHintNames } from "./runs";
import { focus, screen } from "./screen";
import type { Answer, Localized } from "./site";
import type { Story } from "./story";
import { Numeral } from "./switch";
import { formatList, localise, say, explainNoResult } from "./words";

/** If the first ground has more characters, the others are collapsed. */
const MAX_FIRST_GROUND_LENGTH = 150;
const MAX_CAUSES = 3;
/** A longer answer is typeset as a sentence, not as a headline. */
const MAX_HEADLINE_LENGTH = 32;
/** A longer answer, such as a comparison of many options, is typeset as running text. */
const MAX_BOLD_LENGTH = 160;

export function Answers({ story }: { story: Story }) {
  const run = story.shownRun;
  const answer = run?.answer;
  return (
    <section id="answer" tabIndex={-1} aria-label={say("answer")}>
      <QuestionHeading story={story} />
      <div class="now" aria-live="polite" aria-atomic="true">
        {answer && <Headline story={story} answer={answer} />}
      </div>
      <Status story={story} />
      <OtherProblems story={story} />
      {answer && <ComparisonTable table={answer.table} notes={answer.tableNotes} />}
      <dl class="why">
        <WhatChanged story={story} />
        {answer && <Grounds story={story} answer={answer} />}
        <ButFor story={story} />
        {answer && <FurtherAnswers answer={answer} />}
      </dl>
      <Measures story={story} />
      {run?.answer.traceHash && <Network story={story} run={run} />}
      {story.isNeeds ? <AdviceButton story={story} /> : <Picture story={story} />}
    </section>
  );
}

/** A failure of the register comes before any answer. With `isBrief`, the sentences after the first are omitted. */
function Headline({ story, answer, isBrief }: { story: Story; answer: Answer; isBrief?: boolean }) {
  const {
    sentences,
    questions: [question],
    register,
  } = answer;
  const short = question ? localise(question.unmarkedShort ?? question.short) : "";
  const places = isBrief ? [] : (question?.parts ?? []);
  const [opening, ...rest] = sentences;
  const isRegisterIntact = register === "whole";
  const outdated = !story.isAnswered && <span class="outdated-mark">{say("outdated")}</span>;
  return (
    <>
      {opening && (
        <p class={isRegisterIntact ? "headline long" : "headline long broken"}>
          {outdated}
          <b>
            {!isRegisterIntact && "✕ "}
            {localise(opening)}
          </b>
        </p>
      )}
      {!isBrief && rest.map((sentence, i) => <p key={i}>{localise(sentence)}</p>)}
      {!isBrief &&
        answer.statements.map((statement, i) => (
          <p key={i} class="headline long">
            <b>{localise(statement)}</b>
          </p>
        ))}
      {question && (
        <p class={chooseHeadlineClass(short)}>
          {!opening && outdated}
          <b>
            {places.length > 0 && !question.reason ? (
              <Places parts={places} />
            ) : short.endsWith(say("full-stop")) ? (
              short
            ) : (
              short + say("full-stop")
            )}
          </b>{" "}
          {question.unmarkedShort && <span class="assumed">{say("under-assumed-law")}</span>}{" "}
          <span>
            {question.reason && (places.length > 0 ? <Places parts={places} /> : localise(question.reason))}{" "}
            {!isBrief && screen.tab === "story" && <MissingFacts story={story} />}
          </span>
        </p>
      )}
    </>
  );
}

/** Not a `ul`, which a paragraph may not contain. */
const Places = ({ parts }: { parts: Localized[] }) => (
  <span class="places" role="list">
    {parts.map((part, i) => (
      <span key={i} role="listitem">
        {localise(part)}{" "}
      </span>
    ))}
  </span>
);

function chooseHeadlineClass({ length }: string): string {
  if (length <= MAX_HEADLINE_LENGTH) return "headline";
  return length <= MAX_BOLD_LENGTH ? "headline long" : "headline long running";
}

const Labelled = ({ label, name, children }: { label: string; name?: string; children: ComponentChildren }) => (
  <div class={name}>
    <dt>{label}</dt>
    <dd>{children}</dd>
  </div>
);

/** The first grounds, each with the numbers of its steps. "More" expands the other grounds, remarks and trace hash. */
function Grounds({ story, answer }: { story: Story; answer: Answer }) {
  const [isOpen, setOpen] = useState(false);
  const { grounds = [], mainGrounds = [], groundRows = [], restsOn = [], unknown = [] } = answer.questions[0] ?? {};
  const { remarks, minorNotes, traceHash } = answer;
  const events = listEventLines(story, story.latest);
  const numerals = (ids: string[] = []) =>
    events.filter(({ id }) => ids.includes(id)).map((line) => <Numeral key={line.id} line={line} />);
  const visiblePositions = (grounds[0]?.en.length ?? 0) > MAX_FIRST_GROUND_LENGTH ? [0] : mainGrounds;
  // If no ground names a step, the first one leads to the steps on which the answer rests.
  const stepsByGround = groundRows.flat().length > 0 ? groundRows : [restsOn.map((step) => step.switch)];
  const groundParagraphs = grounds.map((ground, i) => (
    <p key={i}>
      {localise(ground)}
      {numerals(stepsByGround[i])}
    </p>
  ));
  const visibleGrounds = groundParagraphs.filter((_, i) => visiblePositions.includes(i));
  const collapsedGrounds = groundParagraphs.filter((_, i) => !visiblePositions.includes(i));
  const isRelevant = (text: Localized) => minorNotes.every(({ en }) => en !== text.en);
  const relevantRemarks = remarks.filter(isRelevant);
  const isNew = (remark: Localized) => story.pinned?.answer.remarks.every(({ en }) => en !== remark.en);
  const caveats = [...unknown.filter(isRelevant).slice(0, 1), ...relevantRemarks.filter(isNew).slice(0, 2)];
  // Without grounds, as in a comparison, the remarks are what explains the answer.
  const explanations =
    grounds.length + restsOn.length > 0 ? [] : relevantRemarks.filter((text) => !caveats.includes(text)).slice(0, 3);
  const renderParagraphs = (texts: Localized[], tone: string) =>
    texts.map((line, i) => (
      <p key={i} class={tone}>
        {replaceIdsByNames(story, localise(line))}
      </p>
    ));
  const isCollapsed = (text: Localized) => !caveats.includes(text) && !explanations.includes(text);
  const hasMore = collapsedGrounds.length > 0 || [...unknown, ...remarks].some(isCollapsed) || traceHash !== "";
  const hasText = grounds.length + caveats.length + explanations.length > 0;
  if (!hasMore && !hasText) return null;
  // The grounds of a metric say what it counts, not what caused its value.
  const groundsLabel = answer.questions[0]?.kind === "metric" ? say("basis") : say("because");
  return (
    <div class="because">
      <dt>
        {hasText && (grounds.length > 0 ? groundsLabel : say("remarks"))}{" "}
        {hasMore && (
          <button
            class="link"
            aria-expanded={isOpen}
            aria-label={say(isOpen ? "less-grounds" : "more-grounds")}
            onClick={() => setOpen(!isOpen)}
          >
            {isOpen ? say("less") : say(hasText ? "more" : "details")}
          </button>
        )}
      </dt>
      <dd>
        {visibleGrounds}
        <div hidden={!isOpen}>{collapsedGrounds}</div>
        {renderParagraphs(explanations, "")}
        {renderParagraphs(caveats, "unknown")}
        <div hidden={!isOpen}>
          {renderParagraphs(unknown.filter(isCollapsed), "unknown")}
          {renderParagraphs(remarks.filter(isCollapsed), "remark")}
          {traceHash && (
            <p class="remark">
              {say("trace-hash")} <code>{traceHash}</code>
            </p>
          )}
        </div>
      </dd>
    </div>
  );
}

/** The changes that the file lists, the switches that decide the answer, and the other laws that would change it. */
function ButFor({ story }: { story: Story }) {
  const { latest: now, hintFailure } = story;
  if (!now || !story.isAnswered) return null;
  const { listedChanges } = now.answer;
  const switches = listHintNames(now.answer);
  const reform = findDecisiveReform(story);
  const hints = switches.flatMap((id) => {
    const hint = story.hint(id);
    return hint && hint.finding !== "unplayable" ? [{ id, ...hint }] : [];
  });
  const causes = hints.filter(({ id, finding, differs }) => {
    // The law on file is worth naming even where it leaves the answer unknown, which is no cause.
    const decides = finding === "decides" || (id === "assume" && differs);
    return (decides || listedChanges.includes(id)) && findRow(now, id)?.state === "on";
  });
  const visibleCauses = causes.filter(({ id }, i) => i < MAX_CAUSES || listedChanges.includes(id));
  const changesWithoutSwitch = hints.filter(({ id }) => listedChanges.includes(id) && !findRow(now, id));
  const testedCount = switches.filter((id) => story.hint(id)).length;
  if (causes.length + changesWithoutSwitch.length === 0 && !reform && testedCount === switches.length) return null;
  const turnOff = (id: string) => {
    story.toggleSwitch(id);
    focus("#answer");
  };
  return (
    <Labelled label={say("but-for")} name="but-for">
      {visibleCauses.map(({ id, name, then }) => (
        <button key={id} class="link" title={say("switch-off")} onClick={() => turnOff(id)}>
          <b>{replaceIdsByNames(story, localise(name))}</b>
          {localise(then)}
        </button>
      ))}
      {changesWithoutSwitch.map(({ id, said: sentence }) => (
        <p key={id}>{replaceIdsByNames(story, localise(sentence))}</p>
      ))}
      {reform && (
        <button
          class="link"
          title={say("apply-reform")}
          onClick={() => {
            reform.apply();
            focus("#answer");
          }}
        >
          <b>{localise(reform.name)}</b>
          {localise(reform.then)}
        </button>
      )}
      {testedCount < switches.length && (
        <p class="remark trying">
          {say(hintFailure ? "hints-failed" : "hints-played", { done: testedCount, total: switches.length })}
        </p>
      )}
    </Labelled>
  );
}

/** The further questions of the story, and the facts of advice. */
function FurtherAnswers({ answer: { questions, facts, basis } }: { answer: Answer }) {
  return (
    <>
      {questions.length > 1 && (
        <Labelled label={say("also-asked")} name="also">
          {questions.slice(1).map(({ question, answer }, i) => (
            <p key={i}>
              {localise(question)} <b>{answer.map(localise).join(" ")}</b>
            </p>
          ))}
        </Labelled>
      )}
      {facts.map(([label, value]) => (
        <Labelled key={label.en} label={localise(label)}>
          {localise(value)}
        </Labelled>
      ))}
      {basis && <Labelled label={say("basis")}>{localise(basis)}</Labelled>}
    </>
  );
}

/** On a phone, the answer stays at the top once it has scrolled away, so that a switch shows its effect. */
export function StickyAnswer({ story }: { story: Story }) {
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    const updateVisibility = () => {
      const picture = document.querySelector("#picture:not([hidden])")?.getBoundingClientRect();
      const end = picture
        ? picture.top + playhead.barsPx
        : document.querySelector("#answer")?.getBoundingClientRect().bottom;
      setShown(matchMedia("(max-width: 58rem)").matches && (end ?? Infinity) < 120);
    };
    const listening = new AbortController();
    for (const name of ["scroll", "resize"])
      addEventListener(name, updateVisibility, { signal: listening.signal, passive: true });
    return () => listening.abort();
  }, []);
  const { latest: now, shownRun, before } = story;
  if (!isShown || !now) return null;
  const [question] = now.answer.questions;
  return (
    <div class="head" aria-hidden="true" onClick={() => scrollTo(0, 0)}>
      <small>
        {question && !now.answer.isQuestionGuessed && localise(question.question)}{" "}
        {story.isAnswered ? (
          before && <EarlierAnswer now={now.answer} before={before.answer} />
        ) : (
          <b>{describeStatus(story)}</b>
        )}
      </small>
      <div class="now">{shownRun && <Headline story={story} answer={shownRun.answer} isBrief />}</div>
      {!story.isNeeds && <Picture story={story} isBar />}
      <ChangedMeasures story={story} />
    </div>
  );
}

function showProblem(): void {
  focus("[aria-invalid]");
  document.querySelector(".work .problem")?.scrollIntoView({ block: "nearest" });
}

const listMissingFiles = ({ problems }: Story) => [
  ...new Set(problems.flatMap(({ missingFile }) => missingFile || [])),
];

function describeStatus(story: Story): string {
  const { work, failure, problems, isAnswered, isRunRequested, isNeeds } = story;
  const missingFiles = listMissingFiles(story);
  if (isAnswered && !isRunRequested && !failure) return "";
  if (work === "starting") return say("starting");
  if (work && isNeeds && work.done > 0) return adviceProgress(work);
  if (work) return work.total > 0 ? say("progress", { done: work.done, total: work.total }) : say("working");
  if (failure) return explainNoResult(failure);
  if (missingFiles.length > 0) return say("needs-files", { files: formatList(missingFiles) });
  if (problems.length > 0) return say("mend");
  return isNeeds ? "" : say("working");
}

export function Status({ story }: { story: Story }) {
  const { work, failure, problems } = story;
  const lacksFiles = listMissingFiles(story).length > 0;
  const isRunning = work && work !== "starting" && (!story.isAnswered || story.isRunRequested);
  return (
    <div class={failure || problems.length > 0 ? "status wrong" : "status"}>
      <AllSeedsButton story={story} />
      <span role="status">{describeStatus(story)}</span>
      {isRunning && work.total > 0 && !story.isNeeds && (
        <progress value={work.done} max={work.total} aria-label={say("working")} />
      )}
      {(isRunning || (failure && !story.isNeeds)) && (
        <button class="link" onClick={isRunning ? python.stop : story.requestRun}>
          {say(isRunning ? "stop" : "again")}
        </button>
      )}
      {lacksFiles && <FileButton label={say("choose-file")} />}
      {!lacksFiles && problems.some((problem) => hasRow(story, problem)) && (
        <button class="link" onClick={showProblem}>
          {say("show-me")}
        </button>
      )}
    </div>
  );
}
