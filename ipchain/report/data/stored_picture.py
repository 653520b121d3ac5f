"""The picture of a run that was stored without one, from the events in its folder."""

from pathlib import Path

from ipchain.report.data.picture import Picture, gather_picture
from ipchain.report.data.run import RunData
from ipchain.report.run_folder import DamagedRun, read_run


def stored_picture(dossier: RunData, folder: Path) -> Picture | None:
    """None if the folder has no events or cannot be read whole: its page needs neither."""
    try:
        told = read_run(folder)
    except DamagedRun:
        return None
    if told.records is None or dossier.legal is None:
        return None
    end = dossier.head.ended_at_us
    return gather_picture(told.scenario, told.records, dossier.story, dossier.legal, dossier.answer, end)
