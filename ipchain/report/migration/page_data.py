"""Rebuilds the parts of a report that an earlier release did not store, from the events of its run."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from ipchain.report.answers.compose import build_answer
from ipchain.report.data.first_sheet import gather_first_sheet
from ipchain.report.data.ledgers import LedgersData, add_first_sheet
from ipchain.report.data.picture import gather_picture
from ipchain.report.data.run import RunData
from ipchain.report.data.stored import restore_facts
from ipchain.report.data.transactions import JurisdictionOutcome
from ipchain.report.effect_summary import TransactionEffects
from ipchain.report.measure_tiles import MeasureTile, build_effect_tiles, build_measure_tiles
from ipchain.report.result_folder import DamagedRun
from ipchain.report.run_folder import read_run, read_scenario, read_summary
from ipchain.scenario.completing.run_names import RunNames
from ipchain.sentences.sentence import Section
from ipchain.simulator.facts.run_facts import RunFacts

_SUMMED_TILES: Final = frozenset({"effective_share", "days_to_effect", "weakest_jurisdiction", "unknown_effect_share"})
"""Versions 0.5.0 and 0.6.0 stored these tiles. They add up all verbs, and so count a jurisdiction more than once."""


def backfill_run_data(data: RunData, folder: Path) -> RunData:
    """Add the answer, picture, first sheet and tiles if any is missing.

    They are optional, so the data is returned unchanged if the folder is damaged or has no events.
    """
    data = replace(data, tiles=_replace_summed_tiles(data, folder))
    is_first_sheet_complete = data.answer and data.picture and data.first_sheet
    if is_first_sheet_complete and data.tiles:
        return data
    run = _try_restore_facts(folder)
    if run is None:
        return data

    data = replace(data, tiles=data.tiles or build_measure_tiles(run))
    if is_first_sheet_complete:
        return data

    answer = data.answer or build_answer(run)
    picture = gather_picture(run, data.story, answer)
    return replace(data, answer=answer, picture=picture, first_sheet=gather_first_sheet(run, answer))


def backfill_ledgers_data(data: LedgersData, folder: Path) -> LedgersData:
    """Add the picture, first sheet and tiles to the data of a run with several ledgers, if they are missing."""
    data = replace(data, tiles=_replace_summed_tiles(data, folder))
    if data.first_sheet and data.tiles:
        return data
    run = _try_restore_facts(folder)
    if run is None:
        return data
    data = replace(data, tiles=data.tiles or build_measure_tiles(run))
    return data if data.first_sheet else add_first_sheet(data, run)


def _replace_summed_tiles(data: RunData | LedgersData, folder: Path) -> tuple[MeasureTile, ...]:
    """Replace any `_SUMMED_TILES` by a tile for each verb, built from the stored results.

    If the folder is damaged, the summed tiles are dropped without replacement.
    """
    tiles = data.tiles
    # A tile's `key` is the name of its metric.
    indexes = [index for index, tile in enumerate(tiles) if tile.key in _SUMMED_TILES and tile.has_value]
    if not indexes:
        return tiles

    effect_tiles: list[MeasureTile] = []
    with suppress(DamagedRun):
        summary = read_summary(folder)
        scenario = read_scenario(folder, summary.made_from.scenario, reads_holdings=False)
        failed_ids = [check.id for check in summary.checks if check.verdict == "does-not-hold"]
        rows = data.transactions.jurisdictions if data.transactions else ()
        max_days = {(row.verb, row.office): row.longest_days for row in rows}
        effects = summary.effects or _restore_effects(rows)
        effect_tiles += build_effect_tiles(effects, max_days, scenario, RunNames(scenario), failed_ids)
    return (*tiles[: indexes[0]], *effect_tiles, *tiles[indexes[-1] + 1 :])


def _restore_effects(all_rows: Sequence[JurisdictionOutcome]) -> Iterator[TransactionEffects]:
    """Rebuild the effects, which a summary of version 0.5.0 lacks, from the table by jurisdiction.

    The table does not give the number of transactions, so that is 0.
    """
    for verb in dict.fromkeys(row.verb for row in all_rows):
        rows = [row for row in all_rows if row.verb == verb and row.office]
        yield TransactionEffects(
            verb=verb,
            transactions=0,
            act=Section("interop")(f"verb-{verb}").localize(),
            effective_in=tuple(row.office for row in rows if row.effective),
            ineffective_in=tuple(row.office for row in rows if row.ineffective),
            unknown_in=tuple(row.office for row in rows if row.unknown),
            max_days=max((row.longest_days or 0 for row in rows), default=None),
            undelivered=sum(row.ineffective + row.unknown for row in all_rows if row.verb == verb and not row.office),
        )


def _try_restore_facts(folder: Path) -> RunFacts | None:
    with suppress(DamagedRun):
        return restore_facts(read_run(folder))
    return None
