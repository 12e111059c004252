"""Seeded kills, lost responses and an outage on three nodes: the HA status agrees with what the receiver recorded."""
import random

import pytest

from apiclients.maintenance import wait_for_agreement


@pytest.mark.parametrize("seed", range(3))
def test_every_duplicate_is_among_the_repeated_or_possibly_repeated(make_outage, seed):
    outage, chance = make_outage(), random.Random(seed)

    def post(step):
        names = [f"alert-{step}-{number}" for number in range(5)]
        for name in names:
            outage.post(chance.choice(outage.running()), name, 3600)
        return names

    faults = ["kill", "kill", "lose", "lose", "outage", "none"]
    chance.shuffle(faults)
    for step, fault in enumerate(faults):
        if fault == "outage":
            outage.begin_outage()
        if fault != "none":
            outage.receiver.behave(**({"delay": 3} if fault == "kill" else {"answers": False}), times=chance.randint(1, 4))
        names = post(step)
        if fault == "kill":
            outage.statuses(names[0], 1)
            victim = chance.choice(outage.nodes)
            victim.kill()
            victim.start()
        for name in names:
            outage.statuses(name, 1)
        if fault == "outage":
            outage.end_outage()
    total = wait_for_agreement(outage.nodes[0], outage.receiver)["total"]
    assert total["possiblyRepeated"] > 0 and total["undelivered"] == 0
    print(total)
