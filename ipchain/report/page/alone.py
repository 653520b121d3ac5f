"""Renders a run's picture without a report around it, and the page that displays any such picture in a frame.

The frame receives the messages `{picture, before, only}` and `{go}`, and sends `{height, bars}` and `{row}`; see
`assets/alone.js`.
"""

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.report.charts.office_map import STRIDES, land
from ipchain.report.data.head import gather_named
from ipchain.report.data.picture import gather_picture
from ipchain.report.data.story import gather_story
from ipchain.report.page.frame import bare
from ipchain.report.page.picture import drawn
from ipchain.report.page.scenes import Told
from ipchain.report.summary import Summary
from ipchain.sentences.catalogue import LANGUAGES, Language


def picture_alone(summary: Summary, run: RunFacts, question: int = 0) -> dict[Language, str]:
    """Render the picture in every language, as HTML without style, script and the map's land.

    `question` is an index into the scenario's `ask`.
    """
    story = gather_story(run, summary)
    picture = gather_picture(run, story, summary.answer, question)
    source = Told(picture, gather_named(run.scenario), story, summary.answer)
    return {language: str(drawn(source, language, with_land=False)) for language in LANGUAGES}


def picture_frame() -> str:
    """Render the page that holds the style, script and land that all pictures share. It loads no other resource."""
    return bare(
        "alone.html.j2",
        styles=("page/assets/page.css", "page/assets/picture.css"),
        scripts=("page/assets/picture.js", "page/assets/alone.js"),
        lands={stride: land(stride) for stride in STRIDES},
    )
