// The report of a run, in a frame that can reach neither this page nor any host.
import { useEffect, useRef, useState } from "preact/hooks";

import { downloadPage } from "./download";
import { save } from "./files";
import { Missing, useMissing } from "./frame";
import { printInstead } from "./print";
import { asNoResult, NoResult } from "./python";
import { openStory, sanitiseName } from "./route";
import { screen, update } from "./screen";
import { address } from "./site";
import type { Run, Story } from "./story";
import { getOwn } from "./values";
import { say, explainNoResult } from "./words";

/** The report's HTML; or its URL, if the page was opened as a file and may show the report but not read it. */
export async function loadReport(story: Story, run: Run): Promise<string | URL | NoResult> {
  if (run !== story.original) return story.page(run, screen.language).catch(asNoResult);
  const shipped = new URL(address(`pages/${story.name}.${screen.language}.html`));
  if (shipped.protocol === "file:") return shipped;
  return downloadPage(shipped.href).catch(asNoResult);
}

export function Report({ story, run }: { story: Story; run: Run }) {
  const [page, setPage] = useState<string | URL | NoResult | null>(null);
  const [tries, setTries] = useState(0);
  const missing = useMissing("frame.html", tries);
  const frame = useRef<HTMLIFrameElement>(null);
  useEffect(() => {
    const mounted = new AbortController();
    setPage(null);
    void loadReport(story, run).then((loaded) => mounted.signal.aborted || setPage(loaded));
    // The sheet of advice links to the scenarios that exclude a candidate.
    const followLink = ({ source, data }: MessageEvent<unknown>) => {
      const text = source === frame.current?.contentWindow && getOwn(run.answer.replays, String(data));
      if (text) openStory(sanitiseName(String(data).replace(/^.*\/|\..*$/g, "")), text);
    };
    addEventListener("message", followLink, { signal: mounted.signal });
    return () => mounted.abort();
  }, [story, run, screen.language, tries]);
  useEffect(() => (typeof page === "string" ? printInstead(page, frame) : undefined), [page]);

  const retry = () => setTries(tries + 1);
  if (page instanceof NoResult) return <Missing why={page} onAgain={retry} />;
  if (missing) return <Missing why={missing} onAgain={retry} />;
  if (page === null) {
    return (
      <p class="none" role="status">
        {say("working")}
      </p>
    );
  }
  // As `srcdoc` the report would inherit this page's policy, which forbids its script, and its anchors would lead here.
  const send = () => typeof page === "string" && frame.current?.contentWindow?.postMessage(page, "*");
  const source = page instanceof URL ? page.href : address("frame.html");
  const printReport = () => (page instanceof URL ? open(page, "_blank", "noopener") : print());
  return (
    <>
      <button class="print" onClick={printReport}>
        {say("print")}
      </button>
      {page instanceof URL && <p class="only-in-print">{say("print-from-file")}</p>}
      <iframe ref={frame} title={say("tab-page")} sandbox="allow-scripts" src={source} onLoad={send} />
    </>
  );
}

export async function saveReport(story: Story, run: Run): Promise<void> {
  const page = await loadReport(story, run);
  if (page instanceof NoResult) update({ note: explainNoResult(page) });
  else if (typeof page === "string") save(`${story.name}.html`, page);
  else {
    // A browser saves no file by its address, and this page may not read it.
    open(page, "_blank", "noopener");
    update({ note: say("report-is-file", { file: decodeURIComponent(page.pathname).replace(/^\/(?=\w:)/, "") }) });
  }
}
