"""One browser and two pages for each process: Python takes ten seconds to start in a page, and a new page one."""

import pytest

from tests.support.workbench.users import DESK, Mouse, chromium, resize, served


def pytest_configure(config):
    config.pluginmanager.import_plugin("tests.support.tiers.assignment")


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


@pytest.fixture(scope="session")
def reader_page(browser, address):
    context = browser.new_context()
    context.add_init_script("delete globalThis.WebAssembly")
    page = context.new_page()
    page.goto(address)
    return page


@pytest.fixture
def without_python(reader_page, address):
    """A user on a newly loaded front page, whose browser runs nothing. That makes an edit cheap."""
    user = Mouse(reader_page)
    reader_page.goto(f"{address}licences.html")  # the workbench may store an edit as it is left
    user.run("() => { localStorage.clear(); sessionStorage.clear(); }")
    reader_page.set_viewport_size(DESK)
    reader_page.emulate_media(color_scheme="light")
    reader_page.goto(address)
    user.see(".front")
    return user
