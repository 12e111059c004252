"""Seeded edits, renames, mistakes and restarts on two nodes with firing alerts. After each step, the plan has shown what happened, the
objects equal those of a fresh server with the same valid files, and no alert that was kept has been resolved or notified again."""
import os
import random

import pytest

from node import Node
from ports import wait_until
from provisioned import example_files, hook, objects_of, plan, reload, rule, stories, write_files
from receiver import Receiver

SEED, STEPS = int(os.environ.get("MD_TEST_SEED", 1)), int(os.environ.get("MDASH_STEPS", 10))
ENVIRONMENT = {"SECRET": "a-working-password"}


class Edits:
    """Each method makes one valid edit."""

    def __init__(self, url, chance):
        self.url, self.chance, self.files, self.count = url, chance, example_files(url), 0
        self.ops, self.chat = self.files["alerting/points.yaml"]["contactPoints"]
        self.policy = self.files["alerting/policies.yaml"]["policies"][0]
        self.rules = self.files["alerting/rules.yaml"]["groups"][0]["rules"]

    def name(self):
        self.count += 1
        return f"n{self.count}"

    def rename_contact_point(self):
        self.chance.choice([self.ops, self.chat])["name"] = self.name()
        self.policy["receiver"] = self.ops["name"]
        self.policy["routes"][0]["receiver"] = self.rules[1]["notification_settings"]["receiver"] = self.chat["name"]

    def add_integration(self):
        receivers = self.chance.choice([self.ops, self.chat])["receivers"]
        receivers.insert(self.chance.randrange(len(receivers)), hook(self.url, self.name()))

    def remove_integration(self):
        receivers = max(self.ops["receivers"], self.chat["receivers"], key=len)
        if len(receivers) > 1:
            receivers.pop(self.chance.randrange(len(receivers)))

    def edit_rule(self):
        self.chance.choice(self.rules)["annotations"] = {"summary": self.name()}

    def add_rule_file(self):
        name = self.name()
        self.files[f"alerting/{name}.yaml"] = {"groups": [{"name": name, "folder": "Rules", "rules": [rule(name, isPaused=True)]}]}

    def edit_source(self):
        self.files["datasources/all.yaml"]["datasources"][0]["basicAuthUser"] = self.name()

    def write_dashboard(self):
        uid = self.chance.choice(["home", self.name()])
        self.files[f"boards/{uid}.json"] = {"uid": uid, "title": self.name()}

    def remove_dashboard(self):
        if others := sorted(name for name in self.files if name.startswith("boards/n")):
            del self.files[self.chance.choice(others)]

    def mistaken_files(self):
        source = self.files["datasources/all.yaml"]["datasources"][0]
        return self.files | self.chance.choice([
            {"datasources/all.yaml": {"datasources": [source | {"url": "http://$UNSET"}]}},
            {"alerting/policies.yaml": {"policies": [self.policy | {"routes": [{"receiver": self.chat["name"], "matcher": ["a=b"]}]}]}},
            {"alerting/points.yaml": "contactPoints: ["},
            {"alerting/rules.yaml": "groups: ["}])

    def recipients(self):
        return {(each["uid"], alert) for point, alert in ((self.ops, "routed"), (self.chat, "direct")) for each in point["receivers"]}


def fresh_objects(files):
    node = Node(environment=ENVIRONMENT, settings={"unified_alerting.execute_alerts": "false"})  # it has the cluster's receiver
    try:
        write_files(node.folder / "provisioning", files)
        return objects_of(node.start())
    finally:
        node.remove()


@pytest.mark.once_on("postgres")
def test_each_step_does_what_its_plan_has_shown(make_cluster, tmp_path):
    chance, directory = random.Random(SEED), tmp_path / "provisioning"
    settings = {"paths.provisioning": str(directory), "dashboards.missing_file_grace_period": "0s"}
    cluster = make_cluster(2, balancer=None, start=False, settings=settings)
    with Receiver(tmp_path / "receiver") as receiver:
        edits = Edits(receiver.url, chance)
        write_files(directory, edits.files)
        for node in cluster.nodes:
            node.environment |= ENVIRONMENT
        nodes = cluster.start().nodes
        kinds = ["rename_contact_point", "add_integration", "remove_integration", "edit_rule", "add_rule_file", "edit_source",
                 "write_dashboard", "remove_dashboard", "mistake", "restart"]
        for step in [each for _ in range(0, STEPS, len(kinds)) for each in chance.sample(kinds, len(kinds))]:
            wait_until(lambda: edits.recipients() <= stories(receiver).keys(), 60, f"everyone is notified before {step}", 0.2)
            recipients, before = edits.recipients(), objects_of(nodes[0])
            if step == "restart":
                node = chance.choice(nodes)
                node.stop()
                node.start()
            elif step != "mistake":
                getattr(edits, step)()
            files = edits.mistaken_files() if step == "mistake" else edits.files
            planned, expected = plan(chance.choice(nodes), files), fresh_objects(edits.files)
            write_files(directory, files)
            assert bool(reload(*nodes)) == bool(planned["mistakes"]) == (step == "mistake"), step
            wait_until(lambda: objects_of(nodes[1]) == expected, 30, f"the objects of a fresh server after {step}", 0.5)  # noqa: B023
            happened = {(*key, "delete" if key not in expected else "change" if key in before else "create")
                        for key in before | expected if before.get(key) != expected.get(key)}
            assert {(each["kind"], each["key"], each["action"]) for each in planned["changes"]} == happened, step
            assert {each["labels"]["alertname"] for each in planned["alerts"]} == {alert for _, alert in recipients ^ edits.recipients()}
            assert {tuple(story) for key, story in stories(receiver).items() if key in edits.recipients()} == {("firing",)}, step
