"""The page of a running network, in a browser."""

import signal

import pytest

from ipchain.tools.gateway.tokens import create_token, revoke_token
from tests.support.node.gateway_harness import TOKEN, gateway_of, mark_named
from tests.support.node.node_network import open_network
from tests.support.report.page_reader import opened_browser


@pytest.mark.slow
def test_the_page_and_its_search_follow_the_ledger_and_say_who_does_not_respond(tmp_path):
    from axe_playwright_python.sync_playwright import Axe

    name = "<b>mark</b>"
    with open_network(tmp_path, ("EM",)) as network, opened_browser() as browser:
        network.start("EM")
        with gateway_of(network, "EM") as gateway:
            page, errors = browser.new_page(http_credentials={"username": "any", "password": TOKEN}), []
            page.on("pageerror", errors.append)
            page.goto(gateway.address)
            gateway.file("first", "register", mark_named(name, words="AURORA"))
            page.locator("#entries-live").get_by_text(name).wait_for()
            page.get_by_role("searchbox").fill("aurora")
            page.keyboard.press("Enter")
            page.locator("#search").get_by_text(name).wait_for()
            assert (errors, Axe().run(page).response["violations"]) == ([], [])

            gateway.file("second", "assign", {"right": name, "assignor": "ann", "assignee": "bob"})
            new_owner = page.locator("#search").get_by_text("bob")
            new_owner.wait_for()

            network.processes["EM"].send_signal(signal.SIGSTOP)
            try:
                page.locator("#top").get_by_text("EM does not respond.").wait_for()
                assert (page.locator("#lost").is_visible(), new_owner.count()) == (False, 0)
            finally:
                network.processes["EM"].send_signal(signal.SIGCONT)
            new_owner.wait_for()

            password = create_token(network.folder, "reader", "read")
            reader = browser.new_page(http_credentials={"username": "any", "password": password})
            reader.goto(gateway.address)
            revoke_token(network.folder, "reader")
            reader.locator("#revoked").wait_for()
        page.locator("#lost").wait_for()
        assert errors == []
