"""One browser and one page for each process, because Python takes seconds to start in it."""

import pytest

from tests.support.workbench.users import DESK, Mouse, chromium, resize, served


@pytest.fixture(scope="session")
def address():
    with served() as address:
        yield address


@pytest.fixture(scope="session")
def browser():
    with chromium() as browser:
        yield browser


@pytest.fixture(scope="session")
def watched(browser, address):
    """The page, and a list of what no test may cause: a request to another host, an error, a breach of the policy."""
    context = browser.new_context()
    page, mishaps = context.new_page(), []
    ours = (address, "blob:", "data:")
    context.on("request", lambda request: request.url.startswith(ours) or mishaps.append(request.url))
    page.on("pageerror", mishaps.append)
    page.on("console", lambda message: message.type == "error" and mishaps.append(message.text))
    page.goto(address)
    return page, mishaps


@pytest.fixture
def page(watched):
    page, mishaps = watched
    resize(page, DESK)
    Mouse(page).start_again()
    yield page
    found, mishaps[:] = list(mishaps), ()
    assert found == []


@pytest.fixture
def user(page):
    return Mouse(page)
