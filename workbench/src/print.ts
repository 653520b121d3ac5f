// Printing a report. A browser cannot lay out a frame over several sheets, so a copy replaces the page while it prints.
import type { RefObject } from "preact";

const STYLE = /<style>(.*?)<\/style>/gs;
/** The copy is outside the sandbox. This page's policy blocks inline scripts; these could load or run something else. */
const ACTIVE_ELEMENTS = "script, iframe, object, embed, link, meta, base";

/** Have the browser print this report, which `frame` shows, instead of the page. Returns the function that ends this. */
export function printInstead(html: string, frame: RefObject<HTMLIFrameElement | null>): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  let openFolds: unknown[] = [];
  let restorePage = () => {};
  const onMessage = ({ source, data }: MessageEvent<unknown>) => {
    if (source === frame.current?.contentWindow && Array.isArray(data)) openFolds = data;
  };
  const onPrint = () => {
    restorePage();
    restorePage = showCopy(html, openFolds);
  };
  addEventListener("message", onMessage, { signal });
  addEventListener("beforeprint", onPrint, { signal });
  addEventListener("afterprint", () => restorePage(), { signal });
  return () => {
    listening.abort();
    restorePage();
  };
}

/** Put the report's body and style in place of the page's, on paper only. Returns the function that removes them. */
function showCopy(html: string, openFolds: unknown[]): () => void {
  // The policy forbids style elements, so their rules go into a constructed sheet.
  const sheet = new CSSStyleSheet({ media: "print" });
  sheet.replaceSync([...html.matchAll(STYLE)].map(([, rules]) => rules).join("\n"));
  sheet.insertRule("body + body { display: none }");

  const { body } = new DOMParser().parseFromString(html.replace(STYLE, ""), "text/html");
  for (const element of body.querySelectorAll(ACTIVE_ELEMENTS)) element.remove();
  body.querySelectorAll("details").forEach((fold, i) => {
    fold.open = !fold.matches(".on-screen") || Boolean(openFolds[i] ?? fold.open);
  });

  const pageSheets = [...document.styleSheets];
  for (const { media } of pageSheets) media.mediaText = "screen";
  document.adoptedStyleSheets = [sheet];
  document.body.before(body);
  return () => {
    body.remove();
    document.adoptedStyleSheets = [];
    for (const { media } of pageSheets) media.mediaText = "";
  };
}
