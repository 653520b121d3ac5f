// The screen of one story: the answer on the left, the form or the YAML on the right, and the toolbar above.
import { useEffect, useErrorBoundary } from "preact/hooks";

import { Answers, StickyAnswer, Status } from "./answer";
import { openDialog } from "./dialog";
import { Editor, getTitle } from "./editor";
import { NeedsForm } from "./needs";
import { OtherProblems } from "./problems";
import { Report } from "./report";
import { SaveMenu, share } from "./saving";
import { focus, screen, showTab, type Tab } from "./screen";
import type { Story } from "./story";
import { langOf, localise, say } from "./words";

export function Question({ story }: { story: Story }) {
  const { tab } = screen;
  const title = getTitle(story);
  useEffect(() => story.scheduleHints(), [story]);
  return (
    <main
      key={story.token}
      class={`question on-${tab}${story.isAnswered ? "" : " stale"}${story.shownRun ? "" : " no-results"}`}
    >
      <h1 tabIndex={-1} lang={langOf(title)}>
        {localise(title)}
      </h1>
      {tab === "page" ? <ReportPage story={story} /> : <Answers story={story} />}
      {tab !== "page" && (
        <div class="work">
          {tab === "story" ? (
            <StoryForm story={story} />
          ) : (
            <textarea
              aria-label={say("tab-yaml")}
              spellcheck={false}
              wrap="off"
              value={story.text}
              onInput={(event) => story.edit(event.currentTarget.value, { isTyping: true })}
            />
          )}
        </div>
      )}
      {tab !== "page" && <StickyAnswer story={story} />}
    </main>
  );
}

function ReportPage({ story }: { story: Story }) {
  return (
    <div class="page">
      <Status story={story} />
      <OtherProblems story={story} />
      {story.shownRun && !story.isAnswered && <p class="none">{say("page-last")}</p>}
      {story.shownRun && <Report story={story} run={story.shownRun} />}
    </div>
  );
}

/** The form. If a text makes it throw, the rest of the page survives, so that the user can still reach the YAML. */
function StoryForm({ story }: { story: Story }) {
  const [error, reset] = useErrorBoundary() as [unknown, () => void];
  useEffect(() => (error ? reset() : undefined), [story.text]);
  if (!story.data || error) return <p class="none">{say("only-yaml")}</p>;
  return story.isNeeds ? <NeedsForm story={story} /> : <Editor story={story} />;
}

export function Tools({ story }: { story: Story }) {
  const link = (tab: Tab) => {
    const go = () => {
      showTab(tab);
      focus(tab === "yaml" ? "textarea" : "h1");
    };
    return (
      tab !== screen.tab && (
        <button class="link" onClick={go}>
          {say(story.isNeeds && tab !== "yaml" ? `tab-${tab}-needs` : `tab-${tab}`)}
        </button>
      )
    );
  };
  return (
    <>
      {story.redoStack.length > 0 && (
        <button class="link" onClick={story.redo}>
          {say("redo")}
        </button>
      )}
      <button class="link" onClick={() => void share(story)}>
        {say("share")}
      </button>
      <button class="link" onClick={() => openDialog(say("save"), () => <SaveMenu story={story} />)}>
        {say("save")}
      </button>
      {link("story")}
      {link("page")}
      {link("yaml")}
    </>
  );
}
