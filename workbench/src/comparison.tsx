// The table of a comparison: a row for each option, a column for each question or metric, and a bar for each number.
import type { AnswerField, AnswerTable, Localized } from "./site";
import type { Story } from "./story";
import { localise, say } from "./words";

/** It stays while the seeds run, so that it keeps the focus. After a failure, the status offers to run again. */
export function AllSeedsButton({ story }: { story: Story }) {
  if (!story.isAnswered || !story.latest?.answer.hasMoreSeeds || story.failure) return null;
  return (
    <button
      class="all-seeds"
      aria-disabled={story.isRunRequested}
      onClick={story.isRunRequested ? undefined : story.requestRun}
    >
      {say("run-all-seeds")}
    </button>
  );
}

export function ComparisonTable({ table, notes }: { table: AnswerTable | null; notes: Localized[] }) {
  if (!table && notes.length === 0) return null;
  return (
    <div class="comparison">
      {table && <Options table={table} />}
      {notes.length > 0 && <p class="comparison-notes">{notes.map(localise).join(" ")}</p>}
    </div>
  );
}

function Options({ table: { title, headings, rows } }: { table: AnswerTable }) {
  // The bars of a column share one scale from zero.
  const scaleMaxima = headings.map((_, column) => Math.max(...rows.map(({ fields }) => fields[column]?.bar ?? 0)));
  return (
    <div class="comparison-scroll" role="region" tabIndex={0} aria-label={localise(title)}>
      <table>
        <thead>
          <tr>
            {[title, ...headings].map((heading, column) => (
              <th key={column} scope="col">
                {localise(heading)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ cell, option, fields }) => (
            <tr key={cell}>
              <th scope="row">
                <bdi>{localise(option)}</bdi>
              </th>
              {fields.map((field, column) => (
                <Result key={column} field={field} scaleMaximum={scaleMaxima[column] || 1} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Result({ field: { text, bar, ok }, scaleMaximum }: { field: AnswerField; scaleMaximum: number }) {
  return (
    <td class={ok === false ? "comparison-failure" : undefined}>
      {ok === false && "✕ "}
      {localise(text)}
      {bar !== null && (
        <svg aria-hidden="true">
          <rect width={`${(100 * bar) / scaleMaximum}%`} height="100%" rx="2" />
        </svg>
      )}
    </td>
  );
}
