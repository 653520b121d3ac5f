// The picture of a run, which Python draws, in a frame that can reach neither this page nor any host.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";

import { Missing, useMissing } from "./frame";
import { screen, update } from "./screen";
import { address } from "./site";
import type { Story } from "./story";
import { localise, say } from "./words";

/** The step or fault at the playhead, and where in the frame the bars end. */
export const playhead = { row: "", barsPx: 0 };

/** Show a step or fault in the timeline, and its messages in the network. */
export function movePlayhead(id: string): void {
  for (const frame of document.querySelectorAll<HTMLIFrameElement>("#picture, #network"))
    frame.contentWindow?.postMessage({ go: id }, "*");
}

/** With `isBar`, only the timeline bar of the office that is asked about, without controls. */
export function Picture({ story, isBar }: { story: Story; isBar?: boolean }) {
  const frame = useRef<HTMLIFrameElement>(null);
  const [loads, setLoads] = useState(0);
  const [tries, setTries] = useState(0);
  const missing = useMissing("picture.html", tries);
  const [picture, before] = [story.shownRun, story.before].map(
    (run) => run?.answer.picture && localise(run.answer.picture),
  );
  useLayoutEffect(() => {
    const message = isBar ? { picture, only: "bar" } : { picture, before: before ?? undefined };
    if (picture) frame.current?.contentWindow?.postMessage(message, "*");
  }, [picture, before, loads, screen.language]);
  useEffect(() => {
    const onMessage = ({ source, data }: MessageEvent<Record<string, unknown> | null>) => {
      if (isBar || !frame.current || source !== frame.current.contentWindow) return;
      if (typeof data?.height === "number") frame.current.height = String(Math.ceil(data.height));
      if (typeof data?.bars === "number") playhead.barsPx = data.bars;
      if (typeof data?.row !== "string" || data.row === playhead.row) return;
      playhead.row = data.row;
      update();
    };
    addEventListener("message", onMessage);
    return () => {
      removeEventListener("message", onMessage);
      if (!isBar) playhead.row = "";
    };
  }, []);
  if (missing) return picture && !isBar ? <Missing why={missing} onAgain={() => setTries(tries + 1)} /> : null;
  return (
    <iframe
      ref={frame}
      id={isBar ? undefined : "picture"}
      title={say("picture")}
      tabIndex={isBar ? -1 : undefined}
      hidden={!picture}
      sandbox="allow-scripts"
      src={address("picture.html")}
      onLoad={() => setLoads(loads + 1)}
    />
  );
}
