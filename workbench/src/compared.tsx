// The options of a comparison as rows: each named variant, and the values that a sweep tries.
import { keyAt } from "./changes";
import { hasProblem, listOptionPaths } from "./lines";
import { Setting } from "./settings";
import type { Story } from "./story";
import { asText, get, isSame, type Path } from "./values";
import { formatPathLabel, say } from "./words";

/** Unless `areAllShown`, only the options that were edited or have an error. */
export function ComparedOptions({ story, areAllShown }: { story: Story; areAllShown: boolean }) {
  const isEdited = (path: Path) => story.pinned && !isSame(get(story.data, path), get(story.pinned.data, path));
  const paths = listOptionPaths(story.data).filter((path) => areAllShown || hasProblem(story, path) || isEdited(path));
  return (
    paths.length > 0 && (
      <section class="compared">
        <h3>{say("compared-options")}</h3>
        {paths.map((path) => (
          <OptionRow key={path.join(" ")} story={story} path={path} />
        ))}
      </section>
    )
  );
}

function OptionRow({ story, path }: { story: Story; path: Path }) {
  const [section, axis = "", name = ""] = path.map(String);
  const key = keyAt(story.data, path);
  const label =
    section === "variants"
      ? asText(get(story.own.data, ["compare", "labels", axis, name])) || name
      : formatPathLabel(String(path.at(-1)).split("."));
  return key && <Setting story={story} of={{ ...key, default: "" }} path={path} label={label} />;
}
