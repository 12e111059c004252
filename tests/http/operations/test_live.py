"""Live messages of one node: who may listen and speak, what arrives, and how a socket ends."""
import json
import os
import signal
import time

import pytest
import requests

from apiclients.livesocket import CLOSE, PING, TEXT, Closed, LiveSocket, Refused
from node import PASSWORD
from apiclients.person import Person
from ports import time_limit, wait_until

pytestmark = pytest.mark.once_on("sqlite")


def admin(node):
    return Person(node.url).sign_in("admin", PASSWORD)


def member(node, login, role="Viewer"):
    api = node.api()
    made = api("POST", "/api/admin/users", json={"login": login, "name": login.title(), "password": f"{login}-password-1"})
    if made.status_code == 200:
        assert api("PATCH", f"/api/org/users/{made.json()['id']}", json={"role": role}).status_code == 200
    return Person(node.url).sign_in(login, f"{login}-password-1")


def save(person, uid, title, **options):
    answer = person.request("POST", "/api/dashboards/db", json={"dashboard": {"uid": uid, "title": title}, "overwrite": True, **options})
    assert answer.status == 200, answer
    return answer.body


def dashboard(uid):
    return f"1/grafana/dashboard/uid/{uid}"


def test_who_looks_at_a_dashboard_learns_of_each_save_and_of_its_end(node):
    ada = admin(node)
    save(ada, "watched", "Watched")
    with LiveSocket.of_person(member(node, "vera")).connect() as vera:
        assert vera.ask("subscribe", channel=dashboard("watched"))["subscribe"]["recoverable"]
        save(ada, "watched", "Watched more", message="more of it")
        news = vera.publication()["data"]
        assert (news["uid"], news["action"], news["message"], news["version"]) == ("watched", "saved", "more of it", 2)
        assert news["user"]["login"] == "admin" and news["user"]["avatarUrl"].startswith("/avatar/")
        save(ada, "watched", "Watched again")
        assert vera.publication()["data"]["version"] == 3
        ada.request("DELETE", "/api/dashboards/uid/watched")
        news = vera.publication()["data"]
        assert (news["action"], news["user"]["login"]) == ("deleted", "admin")


def test_a_client_that_comes_back_gets_what_it_missed(node):
    ada = admin(node)
    save(ada, "missed", "Missed")
    with LiveSocket.of_person(ada).connect() as link:
        first = link.ask("subscribe", channel=dashboard("missed"))["subscribe"]
    for number in (2, 3):
        save(ada, "missed", f"Missed {number}")
    with LiveSocket.of_person(ada).connect() as link:
        again = link.ask("subscribe", channel=dashboard("missed"), recover=True, epoch=first["epoch"], offset=first["offset"])["subscribe"]
        assert again["recovered"]
        assert [link.publication()["offset"] for _ in (2, 3)] == [2, 3]


def test_the_credentials_decide_and_the_origin(node):
    ada = admin(node)
    own = {"Cookie": f"dashboard_session={ada.token}"}
    for headers, status in (({}, 401), ({"Authorization": "Bearer nonsense"}, 401), ({**own, "Origin": "https://evil.example"}, 403)):
        with pytest.raises(Refused) as refused:
            LiveSocket(node.url, headers)
        assert refused.value.status == status
    for headers in (own, {**own, "Origin": node.url}):  # programs say no origin
        LiveSocket(node.url, headers).connect().__exit__()
    assert node.api()("GET", "/api/live/ws").status_code == 426
    assert requests.get(node.url + "/api/live/ws", timeout=10).status_code == 401


def test_only_who_may_see_a_dashboard_hears_of_it(node):
    ada = admin(node)
    save(ada, "secret", "Secret")
    ada.request("POST", "/api/dashboards/uid/secret/permissions", json={"items": [{"role": "Editor", "permission": 2}]})
    with LiveSocket.of_person(member(node, "vera")).connect() as vera:
        for channel, code in ((dashboard("secret"), 103), (dashboard("unknown"), 102), ("2/grafana/broadcast/x", 103), ("1/plugin/x/y", 102), ("nonsense", 107)):
            assert vera.ask("subscribe", channel=channel)["error"]["code"] == code
        ada.request("POST", "/api/dashboards/uid/secret/permissions", json={"items": [{"role": "Viewer", "permission": 1}]})
        assert "subscribe" in vera.ask("subscribe", channel=dashboard("secret"))
        assert vera.ask("subscribe", channel=dashboard("secret"))["error"]["code"] == 105
        ada.request("POST", "/api/dashboards/uid/secret/permissions", json={"items": [{"role": "Editor", "permission": 2}]})
        ended = vera.wait_for(lambda message: "unsubscribe" in message.get("push", {}), 5)["push"]
        assert ended["channel"] == dashboard("secret")


def test_editors_say_that_they_edit_and_viewers_do_not(node):
    save(admin(node), "edited", "Edited")
    news = {"uid": "edited", "action": "editing-started", "sessionId": "tab", "user": {"login": "somebody else"}}
    vera, edda = member(node, "vera"), member(node, "edda", "Editor")
    with LiveSocket.of_person(vera).connect() as viewer, LiveSocket.of_person(edda).connect() as editor:
        viewer.ask("subscribe", channel=dashboard("edited"))
        assert viewer.ask("publish", channel=dashboard("edited"), data=news)["error"]["code"] == 103
        assert editor.ask("publish", channel=dashboard("edited"), data=news)["publish"] == {}
        heard = viewer.publication()["data"]
        assert (heard["action"], heard["user"]["login"], heard["sessionId"]) == ("editing-started", "edda", "tab")
    publish = {"channel": "grafana/dashboard/uid/edited", "data": news}
    assert vera.request("POST", "/api/live/publish", json=publish).status == 403
    assert edda.request("POST", "/api/live/publish", json=publish).status == 200


def test_a_late_listener_gets_the_last_broadcast(node):
    edda = member(node, "edda", "Editor")
    for number in (1, 2):
        assert edda.request("POST", "/api/live/publish", json={"channel": "grafana/broadcast/hello", "data": {"number": number}}).body == {}
    with LiveSocket.of_person(edda).connect() as link:
        assert link.ask("subscribe", channel="1/grafana/broadcast/hello")["subscribe"]["data"] == {"number": 2}


def test_pushed_measurements_become_frames_whose_schema_is_told_once(node):
    api = node.api()
    assert api("POST", "/api/live/push/plant", data="steam,boiler=a pressure=1.5 1700000000000000000").status_code == 200
    with LiveSocket.of_person(admin(node)).connect() as link:
        first = link.ask("subscribe", channel="1/stream/plant/steam")["subscribe"]["data"]
        assert [field["name"] for field in first["schema"]["fields"]] == ["labels", "time", "pressure"]
        assert first["data"]["values"] == [["boiler=a"], [1700000000000], [1.5]]
        api("POST", "/api/live/push/plant", data="steam,boiler=a pressure=2 1700000001000000000")
        assert link.publication()["data"] == {"data": {"values": [["boiler=a"], [1700000001000], [2]]}}
        api("POST", "/api/live/push/plant", data="steam,boiler=a pressure=2,valves=3i 1700000002000000000")
        assert "schema" in link.publication()["data"]
    assert "stream/plant/steam" in [one["channel"] for one in api("GET", "/api/live/list").json()["channels"]]
    wrong = api("POST", "/api/live/push/plant", data="steam pressure=")
    assert wrong.status_code == 400 and "line 1" in wrong.json()["message"]


def test_measurements_are_pushed_over_a_websocket(node):
    def agent(role):
        key = node.api()("POST", "/api/auth/keys", json={"name": f"agent-{role}", "role": role}).json()["key"]
        return LiveSocket(node.url, {"Authorization": f"Bearer {key}"}, path="/api/live/push/mill?gf_live_frame_format=wide")

    with pytest.raises(Refused, match="403"):
        agent("Editor")
    with LiveSocket.of_person(admin(node)).connect() as link, agent("Admin") as pusher:
        link.ask("subscribe", channel="1/stream/mill/wind")
        pusher.send_frame(TEXT, b"wind speed=")
        assert "line 1" in pusher.wait_for(lambda message: True)["message"]
        pusher.send_frame(2, b"wind speed=7 1700000000000000000")  # binary, as Telegraf sends it
        assert link.publication()["data"]["data"]["values"] == [[1700000000000], [7]]


def test_testdata_streams_a_random_walk(node):
    with LiveSocket.of_person(member(node, "vera")).connect() as link:
        schema = link.ask("subscribe", channel="1/plugin/testdata/random-2s-stream")["subscribe"]["data"]["schema"]
        assert [field["name"] for field in schema["fields"]] == ["Time", "Value", "Min", "Max"]
        [at], [value], [low], [high] = link.publication(10)["data"]["data"]["values"]
        assert low < value < high and abs(at / 1000 - time.time()) < 60
        assert "error" in link.ask("publish", channel="1/plugin/testdata/random-2s-stream", data={})


def test_queries_are_answered_as_over_http(node):
    data = {"queries": [{"refId": "A", "datasource": {"uid": "__expr__"}, "type": "math", "expression": "6 * 7"}], "from": "now-1h", "to": "now"}
    with LiveSocket.of_person(member(node, "vera")).connect() as link:
        assert "error" in link.ask("rpc", method="grafana.query", data=data)
    with LiveSocket.of_person(member(node, "questioner", "Editor")).connect() as link:
        assert link.ask("rpc", method="grafana.query", data=data)["rpc"]["data"] == node.api()("POST", "/api/ds/query", json=data).json()
        assert link.ask("rpc", method="grafana.query", data={"queries": []})["error"]["code"] == 107
        assert link.ask("ping")["ping"] == {}


def test_commands_that_nobody_knows_are_answered_and_the_socket_stays(node):
    with LiveSocket.of_person(admin(node)) as link:
        assert link.ask("subscribe", channel="1/grafana/broadcast/x")["error"]["code"] == 107  # before connect
        answer = link.ask("connect", name="js")["connect"]
        assert answer["client"] and answer["ping"] == 25 and answer["pong"]
        assert link.ask("rpc", method="unknown", data={})["error"] == {"code": 104, "message": "method not found"}
        assert link.ask("sub_refresh", channel="x")["error"]["code"] == 104
        assert link.ask("unsubscribe", channel="1/grafana/broadcast/x")["unsubscribe"] == {}
        assert link.ask("ping")["ping"] == {}


def test_what_is_no_json_ends_the_socket(node):
    with LiveSocket.of_person(admin(node)).connect() as link:
        link.send_frame(TEXT, b"{]")
        assert link.wait_closed().code == 3501


def test_malformed_frames_end_only_their_own_socket(node):
    ada = admin(node)
    with LiveSocket.of_person(ada).connect() as bystander:
        for frame, code in ((dict(opcode=TEXT, payload=b"{}", mask=False), 1002), (dict(opcode=3, payload=b""), 1002),
                            (dict(opcode=TEXT, payload=b"{}", first=0xC0), 1002), (dict(opcode=PING, payload=b"x" * 126), 1002),
                            (dict(opcode=TEXT, payload=b"\xff\xfe"), 1007), (dict(opcode=CLOSE, payload=b"\x03"), 1002),
                            (dict(opcode=TEXT, payload=b" " * (1 << 20) + b"{}"), 1009)):
            with LiveSocket.of_person(ada).connect() as link:
                try:
                    link.send_frame(**frame)
                except OSError:
                    pass  # the node has said enough while we were sending
                assert link.wait_closed().code in (code, 0), frame
        assert bystander.ask("ping")["ping"] == {}


def test_the_socket_of_a_session_that_is_revoked_ends(node):
    vera = member(node, "vera")
    with LiveSocket.of_person(vera).connect() as link, LiveSocket.of_person(admin(node)).connect() as other:
        began = time.monotonic()
        vera.request("GET", "/logout")
        assert link.wait_closed().code == 3500
        assert time.monotonic() - began < time_limit(5)
        assert other.ask("ping")["ping"] == {}


def test_who_gets_another_role_comes_anew(node):
    vera = member(node, "vera")
    user = vera.request("GET", "/api/user").body["id"]
    with LiveSocket.of_person(vera).connect() as link:
        assert node.api()("PATCH", f"/api/org/users/{user}", json={"role": "Editor"}).status_code == 200
        assert link.wait_closed().code == 3011
    assert node.api()("PATCH", f"/api/org/users/{user}", json={"role": "Viewer"}).status_code == 200


def test_whom_a_node_has_no_room_for_is_sent_to_another_one(make_node):
    node = make_node(**{"live.max_connections": "2"}).start()
    ada = admin(node)
    with LiveSocket.of_person(ada).connect(), LiveSocket.of_person(ada).connect():
        with LiveSocket.of_person(ada) as third:
            assert third.wait_closed().code == 1001

    def has_room():
        with LiveSocket.of_person(ada) as link:
            try:
                return bool(link.connect())
            except Closed:
                return False
    wait_until(has_room, 5, "room again")


def test_live_messages_can_be_off(make_node):
    node = make_node(**{"live.max_connections": "0"}).start()
    with pytest.raises(Refused) as refused:
        LiveSocket.of_person(admin(node))
    assert refused.value.status == 404


def test_a_node_that_ends_sends_its_clients_away(make_node):
    node = make_node().start()
    with LiveSocket.of_person(admin(node)).connect() as link:
        os.kill(node.process.pid, signal.SIGTERM)
        closed = link.wait_closed()
        assert closed.code == 1001
        assert 1 <= json.loads(closed.reason)["reconnectAfter"] <= 15
        assert json.loads(closed.reason)["reconnect"]  # else Centrifuge's clients stay away
    wait_until(lambda: not node.is_running, 10, "the node has ended")
    assert node.process.exit_code == 0


def pushed(link, kind):
    return link.wait_for(lambda message: kind in message.get("push", {}))["push"][kind]["info"]


def test_each_tab_with_an_open_editor_is_present_until_it_leaves(node):
    ada = admin(node)
    save(ada, "edited", "Edited")
    channel = dashboard("edited")
    with LiveSocket.of_person(member(node, "vera")).connect() as vera, LiveSocket.of_person(ada).connect() as first:
        vera.ask("subscribe", channel=channel, data={"editing": True})  # she may not, so she only looks
        first.ask("subscribe", channel=channel, data={"editing": True})
        one = pushed(vera, "join")
        assert (one["user"], one["conn_info"]["login"]) == ("1", "admin")
        with LiveSocket.of_person(ada).connect() as second:
            second.ask("subscribe", channel=channel, data={"editing": True})
            two = pushed(vera, "join")
            assert vera.ask("presence", channel=channel)["presence"]["presence"] == {one["client"]: one, two["client"]: two}
            assert vera.ask("presence_stats", channel=channel)["presence_stats"] == {"num_clients": 2, "num_users": 1}
        assert pushed(vera, "leave") == two
        first.ask("unsubscribe", channel=channel)
        assert pushed(vera, "leave") == one
        ada.request("POST", "/api/dashboards/uid/edited/permissions", json={"items": [{"role": "Editor", "permission": 2}]})
        for kind in ("presence", "history"):
            for other, code in ((channel, 103), ("2/grafana/dashboard/uid/edited", 103), ("1/grafana/broadcast/x", 108)):
                assert vera.ask(kind, channel=other)["error"]["code"] == code


def test_the_history_of_a_dashboard_is_its_last_twenty_saves(node):
    ada = admin(node)
    for number in range(22):
        save(ada, "told", f"Told {number}")
    with LiveSocket.of_person(ada).connect() as link:
        def offsets(**question):
            return [each["offset"] for each in link.ask("history", channel=dashboard("told"), **question)["history"]["publications"]]

        assert offsets() == []
        assert offsets(limit=-1) == list(range(3, 23))
        assert offsets(limit=2, since={"offset": 19}) == [20, 21]
        assert offsets(limit=2, reverse=True) == [22, 21]
        assert link.ask("history", channel=dashboard("told"), since={"offset": 1, "epoch": "other"})["error"]["code"] == 112
        late = link.ask("subscribe", channel=dashboard("told"), recover=True, offset=1)["subscribe"]
        assert late["was_recovering"] and not late["recovered"]


def test_administrators_hear_of_all_dashboards_of_their_organisation_only(node):
    ada = admin(node)
    other = node.api()("POST", "/api/orgs", json={"name": "Other"}).json()["orgId"]
    with LiveSocket.of_person(ada).connect() as link, LiveSocket.of_person(member(node, "ed", "Editor")).connect() as ed:
        for channel in ("1/grafana/dashboard/gitops", "1/grafana/dashboard/editors"):
            assert ed.ask("subscribe", channel=channel)["error"]["code"] == 103
            link.ask("subscribe", channel=channel)
        theirs = {"dashboard": {"uid": "theirs", "title": "Theirs"}}
        assert node.api()("POST", "/api/dashboards/db", json=theirs, headers={"X-Grafana-Org-Id": str(other)}).ok
        assert node.api()("DELETE", "/api/dashboards/uid/theirs", headers={"X-Grafana-Org-Id": str(other)}).ok
        save(ada, "ours", "Ours")
        assert {"uid": "ours", "action": "saved", "title": "Ours", "version": 1}.items() <= link.publication()["data"].items()
        ed.ask("subscribe", channel=dashboard("ours"), data={"editing": True})
        news = link.publication()["data"]
        assert (news["action"], news["user"]["login"]) == ("editing-started", "ed")
        ada.request("DELETE", "/api/dashboards/uid/ours")
        assert link.publication()["data"]["action"] == "deleted"
