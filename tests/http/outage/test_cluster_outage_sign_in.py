"""Signing in with `admin sign-in-code` in outage mode."""
import concurrent.futures
import os
import time

from node import PASSWORD
from outagecluster import DASHBOARD, V2, ask, outage_of, silence_of, view
from ports import wait_until
from standbys import set_read_only

BROWSER, CONSOLE = "/login", "/api/login/console"


def code_of(node, login="admin"):
    done = node.run("admin", "sign-in-code", "--login", login, environment={"SUDO_USER": "night-shift"})
    assert (done.returncode, done.stderr) == (0, "")
    return done.stdout.strip()


def enter(node, code, path=CONSOLE, headers=None):
    return ask(node, headers or {}, "POST", path, {"code": code})


def session_of(response):
    assert response.status_code == 200, response.text
    if response.cookies:
        return {"Cookie": "; ".join(f"{name}={value}" for name, value in response.cookies.items())}
    return {"Authorization": "Bearer " + response.json()["token"]}


def age_codes(node, seconds):
    for path in (node.folder / "data/outage/working").glob("code-*"):
        os.utime(path, (time.time() - seconds,) * 2)


def test_a_code_signs_in_once_on_any_node_and_its_session_is_checked_again(make_outage):
    outage = make_outage()
    first, second, third = outage.nodes
    for login in ("viewer", "disabled", "dismissed", "deleted", "replaced"):
        outage.session(login, "Viewer")
    outage.cluster.sql("UPDATE user_account SET is_disabled = 1 WHERE login = 'disabled'")
    ended = outage.session()
    ask(first, ended, "GET", "/logout")
    from_before = code_of(first)
    outage.begin_outage()

    for path in (BROWSER, CONSOLE):
        refused = ask(first, {}, "POST", path, {"user": "admin", "password": PASSWORD})
        assert (refused.status_code, refused.json()["messageId"]) == (503, "login.needsCode")
        assert "admin sign-in-code" in refused.json()["message"]
    for login, reason in (("disabled", "is disabled"), ("nobody", "user not found")):
        done = first.run("admin", "sign-in-code", "--login", login)
        assert (done.returncode, done.stdout, reason in done.stderr) == (1, "", True)
    expired = code_of(first)
    age_codes(first, 90)
    assert [enter(node, code).status_code for node in (first, second) for code in (from_before, expired, "wrong")] == [401] * 6

    used = code_of(first)
    with concurrent.futures.ThreadPoolExecutor(9) as pool:
        attempts = sorted(pool.map(lambda node: enter(node, used), outage.nodes * 3), key=lambda each: each.status_code)
    assert [each.status_code for each in attempts] == [200] + [401] * 8
    admin = session_of(attempts[0])
    assert [view(node, admin) for node in outage.nodes] == [200] * 3
    viewer = session_of(enter(second, code_of(first, "viewer"), BROWSER, ended))
    assert [view(node, viewer) for node in outage.nodes] == [200] * 3
    assert [ask(third, each, "POST", f"{V2}/silences", silence_of("a")).status_code for each in (admin, viewer)] == [202, 403]
    assert ask(third, admin, "POST", "/api/dashboards/db", {"dashboard": DASHBOARD, "overwrite": True}).status_code == 503
    assert ask(third, admin, "POST", "/api/login/code", {}).status_code == 503

    left_console, left_browser = (session_of(enter(first, code_of(first), path)) for path in (CONSOLE, BROWSER))
    assert ask(second, left_console, "POST", "/api/login/console/logout", {}).ok
    assert ask(third, left_browser, "GET", "/logout").ok
    wait_until(lambda: view(first, left_console) == view(first, left_browser) == 401, 20, "the sign-outs reach the other nodes")
    losing_access = [session_of(enter(third, code_of(second, login))) for login in ("dismissed", "deleted", "replaced")]

    stranded = code_of(first)
    first.kill()
    assert (enter(second, stranded).status_code, view(second, admin)) == (502, 200)
    first.launch()
    outage.wait_for(outage.nodes, reads=True)
    assert ([enter(node, used).status_code for node in outage.nodes], view(first, admin)) == ([401] * 3, 200)
    unused, withdrawn = code_of(second), code_of(third)
    assert third.run("admin", "end-outage-reads").returncode == 0
    outage.wait_for([third], reads=False)
    assert [enter(third, unused).status_code, enter(second, withdrawn).status_code] == [503, 502]
    done = third.run("admin", "sign-in-code")
    assert (done.returncode, done.stdout, "serves no users" in done.stderr) == (1, "", True)

    outage.cluster.sql("UPDATE user_account SET is_disabled = 1 WHERE login = 'dismissed';"
                       " UPDATE user_account SET uid = 'another' WHERE login = 'replaced';"
                       " DELETE FROM user_account WHERE login = 'deleted'")
    for link in outage.links.values():
        link.restore()
    statuses = set()
    wait_until(lambda: statuses.update(view(node, viewer) for node in outage.nodes) or not any(map(outage_of, outage.nodes)), 90, "return")
    assert statuses <= {200, 503}
    outage.end_outage()
    outage.cluster.sql("UPDATE user_account SET is_disabled = 0 WHERE login = 'dismissed'")
    assert [view(third, each) for each in (admin, viewer, left_console, left_browser, *losing_access)] == [200, 200] + [401] * 5
    assert ask(third, admin, "POST", "/api/dashboards/db", {"dashboard": DASHBOARD, "overwrite": True}).ok
    assert [enter(second, code).status_code for code in (used, unused)] == [401, 401]

    def audited():
        events = outage.call("GET", "/api/audit", kind="session", limit=100)["events"]
        return sorted((each["action"], each["actor"], each["node"]) for each in events if "viewer" in (each["actor"], each.get("object")))

    before_outage = ("POST /login", "viewer", first.name)
    expected = [before_outage, ("POST /login", "viewer", second.name), ("admin sign-in-code", "night-shift", first.name)]
    wait_until(lambda: audited() == expected, 40, "the command and the sign-in are in the audit log")


def test_a_code_works_while_the_database_only_responds_to_reads(make_outage):
    outage = make_outage(count=2)
    first, second = outage.nodes
    outage.wait_for_copies()
    set_read_only(outage.cluster.server, "on")
    try:
        outage.wait_for(silences=True)
        console, browser = (session_of(enter(second, code_of(first), path)) for path in (CONSOLE, BROWSER))
        for _ in range(2 if outage.cluster.server.kind == "postgres" else 0):  # the sessions outlast an update of the working copies
            outage.wait_for_copies()
        assert [view(node, each) for node in outage.nodes for each in (console, browser)] == [200] * 4
        assert ask(first, console, "POST", f"{V2}/silences", silence_of("a")).ok
        assert ask(first, console, "POST", "/api/dashboards/db", {"dashboard": DASHBOARD, "overwrite": True}).status_code == 503
        assert ask(first, browser, "GET", "/logout").ok
        assert view(first, browser) == 401
    finally:
        set_read_only(outage.cluster.server, "off")
    outage.end_outage()
    assert [view(second, each) for each in (console, browser)] == [200, 401]
