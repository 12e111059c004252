"""Signing out of a session that began with a password. ../signin tests it for other systems, and ../outage without the database."""
import pytest
import requests

from node import PASSWORD

pytestmark = pytest.mark.once_on("sqlite")


def cookies_of_new_session(node):
    return requests.post(node.url + "/login", json={"user": "admin", "password": PASSWORD}, timeout=30).cookies


def test_signing_out_ends_that_session_and_no_other(node):
    leaving, staying = cookies_of_new_session(node), cookies_of_new_session(node)
    response = requests.get(node.url + "/logout", cookies=leaving, allow_redirects=False, timeout=30)
    assert response.status_code == 302 and response.headers["Location"].endswith("/login")
    assert [requests.get(node.url + "/api/user", cookies=each, timeout=30).status_code for each in (leaving, staying)] == [401, 200]
