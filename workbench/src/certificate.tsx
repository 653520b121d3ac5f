// The page on which a certificate file is checked against a consortium's keys.
import { FileButton, save } from "./files";
import { fragmentOf } from "./link";
import { NoResult } from "./python";
import { findShipped, site, type Verification } from "./site";
import { check, ROLES, verify } from "./verification";
import { localise, say, explainNoResult } from "./words";

const EXAMPLES = ["example", "forged"] as const;
const STORY = "goods-at-customs";

function tryOut(example: (typeof EXAMPLES)[number]): void {
  const file = (name: string, text: string) => ({ name, example, bytes: new TextEncoder().encode(text) });
  const { certificates } = site.front;
  void verify(
    new Map([
      ["certificate", file(`${example}.certificate.txt`, certificates[example])],
      ["keys", file("example.keys.json", certificates.keys)],
    ]),
  );
}

export function Certificate() {
  const { given, result } = check;
  const example = given.get("certificate")?.example;
  const story = findShipped(STORY);
  return (
    <main class="certificate">
      <h1 tabIndex={-1}>{say("title-certificate")}</h1>
      <p class="lead">{say("certificate-lead")}</p>
      <div class="pair">
        {ROLES.map((role) => {
          const file = given.get(role);
          return (
            <div key={role} class="dropzone" data-role={role}>
              <p>
                <b>{file?.name ?? say(`give-${role}`)}</b>
                <small>{say(`about-${role}`)}</small>
              </p>
              <p class="tools">
                <FileButton label={say(`choose-${role}`)} role={role} />
                {file?.example && (
                  <button class="quiet" onClick={() => save(file.name, new TextDecoder().decode(file.bytes))}>
                    {say(`save-example-${role}`)}
                  </button>
                )}
              </p>
            </div>
          );
        })}
      </div>
      <p class="tools">
        {EXAMPLES.map((candidate) => (
          <button key={candidate} aria-pressed={candidate === example} onClick={() => tryOut(candidate)}>
            {say(`try-${candidate}`)}
          </button>
        ))}
      </p>
      <div aria-live="polite">
        {example && <p class="none">{say(`about-${example}`)}</p>}
        {result instanceof NoResult ? (
          <p class="status wrong">
            {explainNoResult(result)}
            <button class="quiet" onClick={() => void verify(given)}>
              {say("check-again")}
            </button>
          </p>
        ) : result ? (
          <Verdict {...result} />
        ) : (
          given.size === ROLES.length && <p class="status">{say("working")}</p>
        )}
      </div>
      {story && (
        <p class="further">
          {say("certificate-story")} <a href={fragmentOf(STORY)}>{localise(story.answer.title)}</a>
        </p>
      )}
    </main>
  );
}

function Verdict({ verdict, headline, sections }: Verification) {
  const [sign, tone] = { genuine: ["✓", "genuine"], "not-genuine": ["✕", "broken"] }[verdict] ?? ["!", "doubt"];
  return (
    <section class="verdict" data-verdict={verdict}>
      <h2 class={tone}>
        {sign} {localise(headline)}
      </h2>
      {sections.map(([heading, sentences], i) => (
        <div key={i}>
          <h3>{localise(heading)}</h3>
          {sentences.map((sentence, j) => (
            <p key={j}>{localise(sentence)}</p>
          ))}
        </div>
      ))}
    </section>
  );
}
