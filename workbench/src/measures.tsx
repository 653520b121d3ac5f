// The measures of a run, as the report's tiles. One that an edit has changed shows what it was before.
import { site, type Tile } from "./site";
import type { Story } from "./story";
import { localise, say } from "./words";

interface Measure {
  tile: Tile;
  /** The latest run has nothing to report for it, and `tile` is that of the earlier run. */
  isGone: boolean;
  /** What it was before the edits, in words; empty if it is unchanged. */
  change: string;
}

const identify = ({ ledger, key }: Tile) => `${ledger} ${key}`;

/** The measures of the latest run, and then those that only the run before the edits had. */
function listMeasures({ shownRun, pinned }: Story): Measure[] {
  const tiles = shownRun?.answer.tiles ?? [];
  if (tiles.length === 0) return [];
  // A comparison has no tiles, so nothing is marked in a single run that was made of one.
  const earlierTiles = pinned?.answer.tiles.length ? pinned.answer.tiles : tiles;
  const findIn = (others: Tile[], tile: Tile) => others.find((other) => identify(other) === identify(tile));
  const goneTiles = earlierTiles.filter((tile) => !findIn(tiles, tile));
  return [
    ...tiles.map((tile) => ({ tile, isGone: false, change: describeChange(tile, findIn(earlierTiles, tile)) })),
    ...goneTiles.map((tile) => ({ tile, isGone: true, change: say("was", { outcome: localise(tile.value) }) })),
  ];
}

/** A label holds facts too, such as the number of refused requests or the office concerned. */
function describeChange(tile: Tile, earlier: Tile | undefined): string {
  if (!earlier) return say("measure-new");
  if (earlier.value.en !== tile.value.en) return say("was", { outcome: localise(earlier.value) });
  if (earlier.label.en === tile.label.en) return "";
  return say("was", { outcome: `${localise(earlier.value)} ${localise(earlier.label)}` });
}

const formatValue = ({ tile, isGone }: Measure) => (isGone ? "–" : localise(tile.value));

export function Measures({ story }: { story: Story }) {
  const measures = listMeasures(story);
  if (measures.length === 0) return null;
  return (
    <section class="measures" aria-label={say("measures")}>
      <dl>
        {Object.entries(site.topics).map(([topic, name]) => (
          <div key={topic}>
            <dt>{localise(name)}</dt>
            <dd>
              <TilesByLedger measures={measures.filter(({ tile }) => tile.topic === topic)} />
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

function TilesByLedger({ measures }: { measures: Measure[] }) {
  const ledgers = [...new Set(measures.map(({ tile }) => tile.ledger))];
  return ledgers.map((ledger) => (
    <ul key={ledger}>
      {ledger && <li class="ledger">{ledger}</li>}
      {measures
        .filter(({ tile }) => tile.ledger === ledger)
        .map((measure) => (
          <MeasureTile key={measure.tile.key} measure={measure} />
        ))}
    </ul>
  ));
}

function MeasureTile({ measure }: { measure: Measure }) {
  const { tile, isGone, change } = measure;
  const hasFailed = tile.failed_limit !== "" && !isGone;
  return (
    <li data-measure={tile.key} data-ledger={tile.ledger} class={change ? "changed-measure" : undefined}>
      <b class={tile.has_value && !isGone ? undefined : "none"}>{formatValue(measure)}</b>{" "}
      {hasFailed && <span class="broken">✕ {say("limit-failed")} </span>}
      <small>{localise(tile.label)}</small>
      {change && <span class="earlier"> {change}</span>}
    </li>
  );
}

/** The changed measures in one line, for the answer that stays at the top of a phone's screen. */
export function ChangedMeasures({ story }: { story: Story }) {
  const changed = listMeasures(story).filter(({ change }) => change);
  if (changed.length === 0) return null;
  return (
    <small class="changed-measures">
      {changed.map((measure) => (
        <span key={identify(measure.tile)}>
          {measure.tile.ledger} <b>{formatValue(measure)}</b> {localise(measure.tile.label)}{" "}
          <span class="earlier">{measure.change}</span>
        </span>
      ))}
    </small>
  );
}
