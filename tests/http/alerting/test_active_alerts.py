"""Posted alerts: the details that the page of active alerts shows, and when they are notified."""
import json
import re

import pytest

from apiclients.alertscenario import ALERTMANAGER, AlertScenario
from ports import wait_until
from receiver import Receiver

pytestmark = pytest.mark.once_on("sqlite")

V2 = f"{ALERTMANAGER}/api/v2"
HOSTS = [f"host-{number}.example.org:9100" for number in range(40)] + ["HOST-1", 'a"b\\c', "100%_ü", "a|b", "line\nbreak", "<&>/", ""]
SELECTORS = [[("host", "=", host)] for host in HOSTS[38:-1]] + [
    [("host", "=~", pattern)] for pattern in (r"host-1\..*", "host-2.+|HOST-1", "(db|host)-3[0-5].*", "(?i)host-1", "a.b.c", "100..ü",
                                              "line.break", "(?!host).+")
] + [[("host", "=~", "host-4.*|"), ("alertname", "=", "Listed")], [("host", "=", ""), ("alertname", "=", "Listed")],
     [("host", "!~", "host.*"), ("alertname", "=~", "List.*")], [("host", "!=", HOSTS[0]), ("alertname", "=", "Listed")]]


def selects(selector, labels):
    def accepts(name, operator, value):
        given = labels.get(name, "")
        return (bool(re.fullmatch(value, given)) if "~" in operator else given == value) != operator.startswith("!")
    return all(accepts(*matcher) for matcher in selector)


def put_silence(scenario, selector, **more):
    matchers = [{"name": name, "value": value, "isRegex": "~" in operator, "isEqual": "!" not in operator}
                for name, operator, value in selector]
    body = {"matchers": matchers, "startsAt": "2024-01-01T00:00:00Z", "endsAt": "2099-01-01T00:00:00Z", "createdBy": "ada", "comment": "x"}
    return scenario.call("POST", f"{V2}/silences", body | more)["silenceID"]


@pytest.fixture(scope="module")
def listing(module_node, tmp_path_factory):
    with Receiver(tmp_path_factory.mktemp("listing")) as receiver:
        scenario = AlertScenario(module_node(), receiver)
        scenario.configure({"hook": [{}]}, [{"group_wait": "1h"}], inhibit_rules=[
            {"source_matchers": ['alertname=~"Site.*|Rack"'], "target_matchers": ["alertname=Listed"], "equal": ["host"]}])
        scenario.call("POST", f"{V2}/alerts", [{"labels": {"alertname": "Listed", "host": host}} for host in HOSTS])
        scenario.call("POST", f"{V2}/alerts", [{"labels": {"alertname": "SiteDown", "host": HOSTS[7]}}])
        yield scenario


@pytest.mark.on_each_database
def test_a_filter_finds_exactly_the_alerts_that_match(listing):
    everything = listing.call("GET", f"{V2}/alerts")
    for selector in SELECTORS:
        texts = [name + operator + json.dumps(value, ensure_ascii=False) for name, operator, value in selector]
        assert [each["labels"] for each in listing.call("GET", f"{V2}/alerts", filter=texts)] == [
            each["labels"] for each in everything if selects(selector, each["labels"])], texts


def test_whoever_extends_a_silence_becomes_its_creator(listing):
    user = listing.call("POST", "/api/admin/users", {"login": "eve", "password": "a password"})["id"]
    listing.call("PATCH", f"/api/org/users/{user}", {"role": "Editor"})
    silence = listing.call("GET", f"{V2}/silence/{put_silence(listing, [('alertname', '=', 'Extended')])}")
    for change, is_hers in (({"comment": "edited"}, False), ({"endsAt": "2099-06-01T00:00:00Z"}, True)):
        assert listing.node.api("eve", "a password")("POST", f"{V2}/silences", json=silence | change).json()["silenceID"] == silence["id"]
        assert [each["kind"] for each in listing.call("GET", f"/api/users/{user}/usage")["uses"]] == ["silences"] * is_hers


def test_an_alert_is_inhibited_by_one_that_the_filter_leaves_out(listing):
    [source] = listing.call("GET", f"{V2}/alerts", filter="alertname=SiteDown")
    [target] = listing.call("GET", f"{V2}/alerts", filter=["alertname=Listed", f"host={HOSTS[7]}"])
    [same] = listing.call("GET", f"{V2}/alerts", fingerprint=target["fingerprint"])
    assert target["status"]["inhibitedBy"] == same["status"]["inhibitedBy"] == [source["fingerprint"]]


@pytest.mark.on_each_database
def test_a_changed_inhibit_rule_finds_the_alerts_that_were_stored_under_other_rules(make_node, tmp_path):
    with Receiver(tmp_path) as receiver:
        scenario, posted = AlertScenario(make_node().start(), receiver), set()
        for source, new in (("A", "AB"), ("B", "C"), ("C", "D"), ("A", "E"), ("E", ""), ("F", "")):
            scenario.configure({"hook": [{}]}, [{"group_wait": "1h"}], inhibit_rules=[
                {"source_matchers": [f"alertname={source}"], "target_matchers": ["alertname=Target"]}])
            scenario.call("POST", f"{V2}/alerts", [{"labels": {"alertname": name}} for name in (*new, "Target")])
            posted.update(new)
            [target] = scenario.call("GET", f"{V2}/alerts", filter="alertname=Target")
            assert len(target["status"]["inhibitedBy"]) == (source in posted), source


@pytest.mark.on_each_database
def test_the_next_list_shows_each_new_and_each_expired_silence(listing):
    silences = {}

    def check():
        for alert in listing.call("GET", f"{V2}/alerts"):
            assert set(alert["status"]["silencedBy"]) == {uid for uid, each in silences.items() if selects(each, alert["labels"])}
    for selector in SELECTORS:
        silences[put_silence(listing, selector)] = selector
        check()
    for uid in list(silences):
        listing.call("DELETE", f"{V2}/silence/{uid}")
        del silences[uid]
        check()


def test_an_alert_is_muted_only_if_all_of_its_policies_are(node, tmp_path):
    with Receiver(tmp_path) as receiver:
        scenario = AlertScenario(node, receiver)
        routes = [{"matchers": ["alertname=~all|some"], "mute_time_intervals": ["always"], "continue": True},
                  {"matchers": ["alertname=some"]}]
        scenario.configure({"hook": [{}]}, routes, mute_time_intervals=[{"name": "always", "time_intervals": [{}]}])
        scenario.call("POST", f"{ALERTMANAGER}/api/v2/alerts", [{"labels": {"alertname": name}} for name in ("all", "some", "none")])

        def muted():
            alerts = scenario.call("GET", f"{ALERTMANAGER}/api/v2/alerts", details="true")
            return {each["labels"]["alertname"]: each["muted"] for each in alerts}
        wait_until(lambda: len(muted()) == 3, 20, "all alerts are listed")
        assert muted() == {"all": True, "some": False, "none": False}


def test_a_posted_alert_that_is_older_than_the_group_wait_is_notified_at_once(module_node, tmp_path):
    with Receiver(tmp_path) as receiver:
        scenario = AlertScenario(module_node(), receiver)
        scenario.configure({"hook": [{}]}, [{"group_wait": "1h"}])
        scenario.call("POST", f"{ALERTMANAGER}/api/v2/alerts",
                      [{"labels": {"alertname": "new"}}, {"labels": {"alertname": "old"}, "startsAt": "2024-01-01T00:00:00Z"}])
        assert len(scenario.notified("old", 1)) == 1
        assert scenario.notified("new") == []


@pytest.mark.on_each_database
def test_each_integration_shows_its_own_last_attempt(listing):
    points = {"hook": [{}], **{f"idle-{number}": [{}] for number in range(70)}, "last": [{}]}
    listing.configure(points, [{"matchers": ["alertname=Late"], "receiver": "last"}, {"group_wait": "1h"}])
    listing.call("POST", f"{V2}/alerts", [{"labels": {"alertname": "Late"}}])

    def attempted():
        return [each["name"] for each in listing.call("GET", f"{ALERTMANAGER}/config/api/v1/receivers")
                if each["integrations"][0]["lastNotifyAttempt"] > "2020"]
    wait_until(attempted, 20, "the attempt is shown", 0.2)
    assert attempted() == ["last"]
