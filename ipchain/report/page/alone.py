"""The picture without a report around it, and the one page that shows any such picture in a frame.

The frame takes the messages `{picture, before, only}` and `{go}`, and sends `{height, bars}` and `{row}`; see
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
    """By language, the picture for the question at this place of `ask`: HTML without style, script and land."""
    story = gather_story(run, summary)
    told = Told(gather_picture(run, story, summary.answer, question), gather_named(run.scenario), story, summary.answer)
    return {language: str(drawn(told, language, with_land=False)) for language in LANGUAGES}


def picture_frame() -> str:
    """The page with what all pictures share. It loads nothing."""
    return bare(
        "alone.html.j2",
        styles=("page/assets/page.css", "page/assets/picture.css"),
        scripts=("page/assets/picture.js", "page/assets/alone.js"),
        lands={stride: land(stride) for stride in STRIDES},
    )
