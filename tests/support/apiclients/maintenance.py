"""Reads the survival checks and the cluster's jobs."""
import collections

from ports import wait_until


def checks_of(node):
    report = node.api()("GET", "/api/cluster/checks").json()
    return {check["id"]: check for group in report["groups"] for check in group["checks"]}


def chain_of(node):
    return {part["id"]: part for part in node.api()("GET", "/api/cluster/chain").json()["parts"]}


def wait_for_check(node, name, state, evidence="", seconds=60):
    seen = {}

    def matches():
        seen.update(checks_of(node).get(name, {}))
        return seen.get("state") == state and evidence in seen["evidence"]

    wait_until(matches, seconds, [name, state, seen], 0.3)
    return seen


def warnings_of(node):
    return {warning["kind"] for warning in node.api()("GET", "/api/cluster").json()["findings"]}


def last_task(person):
    return person.request("GET", "/api/cluster/tasks").body["tasks"][0]


def finished_task(person, seconds=120):
    wait_until(lambda: last_task(person)["state"] != "running", seconds, "the job ends", 0.3)
    return last_task(person)


def ha_status(node):
    return node.api()("GET", "/api/alerting/ha-status").json()


def wait_for_agreement(node, receiver):
    """Returns the HA status once nothing waits, after comparing it with the requests that the receiver did not refuse."""
    def keys(state):
        listed = node.api()("GET", "/api/alerting/notifications", params={"state": state, "limit": 1000}).json()["notifications"]
        return {each["nkey"] for each in listed}

    def copies():
        return collections.Counter(each["headers"]["Idempotency-Key"].strip('"') for each in receiver.requests() if each["answer"] != 429)

    wait_until(lambda: ha_status(node)["total"]["pending"] == 0 and keys("due") == set(copies()), 120, "the same notifications", 0.5)
    status = ha_status(node)
    figures = {name: count for name, count in status["total"].items() if name != "time"}
    assert figures == {name: len(keys(name)) for name in figures}
    assert {key for key, count in copies().items() if count > 1} <= keys("repeated") | keys("possiblyRepeated")
    return status
