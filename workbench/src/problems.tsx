// Shows an error under the sentence that it is about, with buttons for the edits that may fix it; and the warnings.
import type { AddableKey } from "./changes";
import { getHoldingKeys } from "./holdings";
import { listEventLines, pathsWithRows } from "./lines";
import { replaceIdsByNames } from "./options";
import { screen, showTab } from "./screen";
import { type Localized, site } from "./site";
import type { Problem, Story } from "./story";
import { formatRowName } from "./switch";
import { put, toOffset, withoutValues } from "./text";
import { get, type Path, isPathWithin } from "./values";
import { keyLabel, langOf, localise, say } from "./words";

/** True if the story shows the problem beside its slot. */
export function hasRow(story: Story, { path }: Problem): boolean {
  if (screen.tab !== "story") return false;
  if (story.isNeeds) return site.needs.some(({ key }) => key === path[0]) && (path[0] !== "needs" || path.length > 1);
  return pathsWithRows(story).some((row) => isPathWithin(row, path));
}

/** The errors within `path`, except those at a path that has a row of its own. */
export function RowProblems(props: {
  story: Story;
  path: Path;
  details?: AddableKey[];
  hasOwnRow?: (path: Path) => boolean;
}) {
  const { story, path, details = [], hasOwnRow } = props;
  return story.problems.map(
    (problem, i) =>
      isPathWithin(path, problem.path) &&
      !hasOwnRow?.(problem.path) && (
        <p key={i} class="problem" id={`problem-${i}`}>
          <ProblemText story={story} problem={problem} />
          <EncodingChoices story={story} problem={problem} />
          <RemoveButton story={story} problem={problem} />
          {details
            .filter(({ key }) => problem.keys.includes(key.key))
            .map(({ key, add }) => (
              <button key={key.key} class="quiet" onClick={add}>
                {say("add-key", { what: keyLabel(key.key, String(problem.path[2] ?? path[0])) })}
              </button>
            ))}
        </p>
      ),
  );
}

/** The warnings, and the errors that have no row in the form, because only the YAML shows what they are about. */
export function OtherProblems({ story }: { story: Story }) {
  return (
    <>
      <ErrorsWithoutRow story={story} />
      <Warnings story={story} />
    </>
  );
}

function ErrorsWithoutRow({ story }: { story: Story }) {
  return story.problems.map((problem, i) => {
    return (
      !hasRow(story, problem) && (
        <p key={i} class="problem" id={`problem-${i}`}>
          {screen.tab === "yaml" ? (
            <span lang={langOf(problem.inText)}>{localise(problem.inText)}</span>
          ) : (
            <ProblemText story={story} problem={problem} />
          )}
          <EncodingChoices story={story} problem={problem} />
          <RemoveButton story={story} problem={problem} />
          {problem.line > 0 && (
            <button class="quiet" onClick={() => showInText(story, problem)}>
              {screen.tab === "yaml" ? say("at-line", { line: problem.line }) : say("in-yaml")}
            </button>
          )}
        </p>
      )
    );
  });
}

function Warnings({ story }: { story: Story }) {
  const events = listEventLines(story, story.latest);
  const warnings = story.isAnswered
    ? story.latest?.answer.warnings
    : story.warnings.map(({ inText, path }) => ({ text: inText, path }));
  return warnings?.map(({ text, path }, i) => {
    const line = events.find((event) => isPathWithin(event.path, path));
    return (
      <p key={i} class="warning">
        <b>{line ? say("inside", { label: say("warning"), name: formatRowName(line) }) : say("warning")}</b>{" "}
        <span lang={langOf(text)}>{replaceIdsByNames(story, localise(text))}</span>
      </p>
    );
  });
}

function RemoveButton({ story, problem: { isUnused, path } }: { story: Story; problem: Problem }) {
  if (!isUnused || path.length === 0) return null;
  return (
    <button class="quiet" onClick={() => story.edit(withoutValues(story.text, [path]))}>
      {say("remove")}
    </button>
  );
}

function ProblemText({ story, problem: { message, suggestion, path } }: { story: Story; problem: Problem }) {
  const key = path.findLast((segment) => typeof segment === "string");
  const verb = String(path[2]);
  if (key && get(story.data, path) === "") return <b>{say("empty-slot", { what: keyLabel(key, verb) })}</b>;
  const format = (localized: Localized) => {
    const text = replaceIdsByNames(story, localise(localized));
    const beginsWithFileName = [...story.files.keys()].some((name) => text.startsWith(name));
    return beginsWithFileName ? text : text.replace(/^./, (letter) => letter.toUpperCase());
  };
  return (
    <span lang={langOf(message)}>
      <b>{format(message)}</b> {format(suggestion)}
    </span>
  );
}

/** A button for each encoding that a register may have. The user picks the one that shows the right names. */
function EncodingChoices({ story, problem: { encodings, path } }: { story: Story; problem: Problem }) {
  const [section, code] = path;
  if (section !== "holdings" || typeof code !== "string") return null;
  const choose = (encoding: string) =>
    story.edit(put(story.text, [section, code], { ...getHoldingKeys(story, code), encoding }));
  return encodings.map(([encoding, names]) => (
    <button key={encoding} class="quiet" onClick={() => choose(encoding)}>
      <bdi>{names}</bdi> ({encoding})
    </button>
  ));
}

function showInText({ text }: Story, { line, column, length }: Problem): void {
  showTab("yaml");
  const area = document.querySelector("textarea");
  if (!area) return;
  area.focus();
  area.setSelectionRange(toOffset(text, line, column), toOffset(text, line, column + length));
  area.scrollTop = (area.scrollHeight * line) / text.split("\n").length - area.clientHeight / 2;
}
