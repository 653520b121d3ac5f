// The network view of a run, in a frame that can reach neither this page nor any host.
// It is cut out of the run's report, which is prebuilt for a shipped story: the site stores it only once.
import { useEffect, useRef, useState } from "preact/hooks";

import { Missing, useMissing } from "./frame";
import { NoResult } from "./python";
import { loadReport } from "./report";
import { screen } from "./screen";
import { address } from "./site";
import type { Run, Story } from "./story";
import { say } from "./words";

interface LoadedReport {
  run: Run;
  page: string | URL | NoResult;
}

/** Closed at first, because the report of an edited story takes about as long as its run. */
export function Network({ story, run }: { story: Story; run: Run }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <div class="network">
      <button class="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {say("network")}
      </button>
      {isOpen && <NetworkFrame story={story} run={run} />}
    </div>
  );
}

function NetworkFrame({ story, run }: { story: Story; run: Run }) {
  const frame = useRef<HTMLIFrameElement>(null);
  const [report, setReport] = useState<LoadedReport | null>(null);
  const [loads, setLoads] = useState(0);
  const [tries, setTries] = useState(0);
  const missing = useMissing("network.html", tries);
  const page = report?.page;

  useEffect(() => {
    const mounted = new AbortController();
    void loadReport(story, run).then((loaded) => mounted.signal.aborted || setReport({ run, page: loaded }));
    return () => mounted.abort();
  }, [story, run, screen.language, tries]);
  useEffect(() => {
    if (typeof page === "string") frame.current?.contentWindow?.postMessage({ report: page }, "*");
  }, [page, loads]);
  useEffect(() => {
    const resize = ({ source, data }: MessageEvent<Record<string, unknown> | null>) => {
      if (frame.current && source === frame.current.contentWindow && typeof data?.height === "number")
        frame.current.height = String(data.height);
    };
    addEventListener("message", resize);
    return () => removeEventListener("message", resize);
  }, []);

  const retry = () => {
    setReport(null);
    setTries(tries + 1);
  };
  const isCurrent = report?.run === run;
  if (missing) return <Missing why={missing} onAgain={retry} />;
  if (page instanceof NoResult && isCurrent) return <Missing why={page} onAgain={retry} />;
  // A page that was opened as a file may not read the report, so it shows all of it, scrolled to the network.
  const isWholeReport = page instanceof URL;
  return (
    <>
      <span class="none" role="status">
        {!isCurrent && say("working")}
      </span>
      {page && !(page instanceof NoResult) && (
        <iframe
          ref={frame}
          id="network"
          class={isWholeReport ? "whole-report" : undefined}
          title={say("network")}
          aria-busy={!isCurrent}
          sandbox="allow-scripts"
          src={isWholeReport ? `${page.href}#network` : address("network.html")}
          onLoad={() => setLoads(loads + 1)}
        />
      )}
    </>
  );
}
