// The front page: the findings, and the shipped questions with the answers of the build. Nothing here needs Python.
import { searchSite } from "./catalogue";
import { nameOf } from "./draft";
import { FileButton } from "./files";
import type { Match } from "./finder";
import { FindingCard } from "./finding";
import { HarmonisationCard, matchesHarmonisation } from "./harmonisation";
import { CERTIFICATE_FRAGMENT, fragmentOf, START_FRAGMENT } from "./link";
import { AllQuestions, findOwnTitle, SearchResults } from "./results";
import { screen, update } from "./screen";
import { normalise, hasAll, splitQuery, tokenise } from "./search";
import { address, findShipped, site } from "./site";
import { ADVICE_FRAGMENT } from "./start";
import { Story } from "./story";
import { say } from "./words";

/** The harmonisation table is the last finding of this stream. */
const STREAM_OF_TABLE = "regulation";
const phone = matchMedia("(max-width: 40rem)");
phone.addEventListener("change", () => update());

/** The search query. It survives while a story is open, so that Back returns to the results. */
let query = "";

export function FrontTools() {
  return (
    <nav class="front-tools" aria-label={say("tools")}>
      {screen.page === "front" && <a href={ADVICE_FRAGMENT}>{say("advise")}</a>}
      {screen.page === "front" && <a href={CERTIFICATE_FRAGMENT}>{say("title-certificate")}</a>}
      <FileButton label={say("open-file")} />
    </nav>
  );
}

export function Front() {
  const { findings } = site.front;
  const { title, lead, first, first_title, streams, not_shown_title, not_shown } =
    findings[screen.language] ?? findings.en;
  const words = splitQuery(query);
  const isSearch = tokenise(query).length > 0;
  const result = isSearch ? searchSite(query) : undefined;
  const ids = result?.isNearest ? [] : listFindingIds(result?.matches ?? []);
  const allFindings = streams.flatMap((stream) => stream.findings);
  const firstFinding = allFindings.find(({ id }) => id === first);
  const matchingFindings = allFindings
    .filter(({ id }) => ids.includes(id))
    .sort((a, b) => Number(b.id === first) - Number(a.id === first));
  const remainingStreams = streams.map((stream) => ({
    ...stream,
    findings: stream.findings.filter(({ id }) => id !== first),
  }));
  const isTableFound = isSearch && matchesHarmonisation(words);
  const cardCounts = remainingStreams.map(({ id, findings }) => findings.length + (id === STREAM_OF_TABLE ? 1 : 0));
  const ownStories = Story.changed()
    .filter((name) => !findShipped(name))
    .map((name) => ({ name, title: findOwnTitle(name) }))
    .filter(({ name, title }) => hasAll(normalise(`${name} ${title}`), words));
  const search = (text: string) => {
    query = text;
    update();
  };
  return (
    <main class={isSearch ? "front searching" : "front"}>
      <div class="top">
        <div>
          <h1 tabIndex={-1}>{title}</h1>
          <p class="lead">{lead}</p>
        </div>
        <div role="search">
          <input
            type="search"
            aria-label={say("search")}
            placeholder={say("search-for")}
            value={query}
            onInput={(event) => search(event.currentTarget.value)}
          />
          <a class="button" href={address(`briefing.${screen.language}.html`)}>
            {say("briefing")}
          </a>
          <a class="button primary" href={START_FRAGMENT}>
            {say("title-start")}
          </a>
        </div>
      </div>
      {ownStories.length > 0 && (
        <section class="yours">
          <h2>{say("yours")}</h2>
          {ownStories.map(({ name, title }) => (
            <a key={name} href={fragmentOf(name)} title={name}>
              {title} {name !== nameOf(name) && <small>{name}</small>}
            </a>
          ))}
        </section>
      )}
      {!isSearch && firstFinding && (
        <section class="first-finding">
          <h2>{first_title}</h2>
          <FindingCard {...firstFinding} />
        </section>
      )}
      {!isSearch && (
        <div class="streams" style={{ "--free": freeColumns(cardCounts) }}>
          {remainingStreams.map(({ id, name, findings }, i) => (
            <section key={id} style={{ "--rows": (cardCounts[i] ?? 0) + 1 }}>
              <h2>{name}</h2>
              {findings.map((finding) => (
                <FindingCard key={finding.id} {...finding} />
              ))}
              {id === STREAM_OF_TABLE && <HarmonisationCard />}
            </section>
          ))}
          <Limits title={not_shown_title} paragraphs={not_shown} />
        </div>
      )}
      {result ? <SearchResults {...result} /> : <AllQuestions streams={streams} isOpen={!phone.matches} />}
      {(matchingFindings.length > 0 || isTableFound) && (
        <>
          <h2 class="count">{say("findings")}</h2>
          <div class="claims">
            {matchingFindings.map((finding) => (
              <FindingCard key={finding.id} {...finding} />
            ))}
            {isTableFound && <HarmonisationCard />}
          </div>
          <Limits title={not_shown_title} paragraphs={not_shown} />
        </>
      )}
    </main>
  );
}

const listFindingIds = (matches: Match[]) =>
  matches.filter(({ document }) => document.kind === "finding").map(({ document }) => document.name);

/** The columns for "Limits": the widest gap that the shorter streams leave, or a full row if there is none. */
function freeColumns(lengths: number[]): number {
  const gaps = lengths.map((length) => (length < Math.max(...lengths) ? "x" : " ")).join("");
  return Math.max(...gaps.split(" ").map((gap) => gap.length)) || lengths.length;
}

const Limits = ({ title, paragraphs }: { title: string; paragraphs: string[] }) => (
  <section class="limits">
    <h2>{title}</h2>
    {paragraphs.map((paragraph) => (
      <p key={paragraph}>{paragraph}</p>
    ))}
  </section>
);
