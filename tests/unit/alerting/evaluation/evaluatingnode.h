#pragma once

#include "features/alerting/evaluation/alertscheduler.h"
#include "features/alerting/evaluation/statewriter.h"
#include "features/datasources/queries/testdata/testdatabackend.h"
#include "support/testclock.h"
#include "support/testdatabase.h"

namespace mdash {

using namespace Qt::StringLiterals;

/// One node's evaluation without its threads.
struct EvaluatingNode
{
    EvaluatingNode(const TestDatabase &database, const QString &id, EvaluationMode mode = EvaluationMode::All,
                   EvaluationRun::Limits givenLimits = {})
        : limits(givenLimits), shared{id + u"/1"_s, keys, sourceSettings, {}, [](const std::function<void()> &job) { job(); }},
          context(shared, database.connect()), shards(shared.owner, mode, clock)
    {
        shared.backends.add({"testdata"}, std::make_shared<TestDataBackend>(Delay(), shared.executor, 1));
        QVERIFY(context.database->execute(
            u"INSERT INTO cluster_node (node_id, incarnation, host_id, name, address, release_no, version, state, started_at, heartbeat_at,"
            " clock_offset, last_event, fingerprints, detail) VALUES (?, 1, '', ?, '', 2, '', 'ready', 0, DBNOW, 0, 0, '{}', '{}')"_s,
            {id, id}));
    }

    void addSource(const QString &uid = u"numbers"_s, const QString &type = u"testdata"_s)
    {
        DataSourceDraft draft;
        draft.source.uid = draft.source.name = uid;
        draft.source.type = type;
        QVERIFY(context.sources.create(OrgId{1}, draft));
    }
    /// Advances the clock and runs the work that is then due.
    void pass(Millis duration)
    {
        clock.advance(duration);
        scheduler.run();
        store();
    }
    void keep()
    {
        QVERIFY(coordinator.run(context, true));
        store();
    }
    void store()
    {
        while (writer.run()) {
        }
    }

    const EvaluationRun::Limits limits;
    TestBootClock clock;
    SystemClock dates;
    KeyRing keys{Secret(QByteArray("a key of the tests that is long")), dates};
    DataSourceSettingsCache sourceSettings;
    EvaluationSharedState shared;
    EvaluationContext context;
    RuleRegistry ruleRegistry;
    AlertShards shards;
    DatabaseTime time{clock};
    prometheus::Registry registry;
    EvaluationMetrics metrics{registry};
    StateWriter writer{{shared, ruleRegistry, shards, time, metrics}, context, clock};
    AlertScheduler scheduler{{shared, ruleRegistry, shards, time, metrics}, shards.mode(), limits, clock, [](const auto &job) { job(); }};
    ShardCoordinator coordinator{{shared, ruleRegistry, shards, time, metrics}, clock, [this](std::shared_ptr<TrackedRule> rule) {
                                     scheduler.schedulePersist(std::move(rule));
                                 }};
};

} // namespace mdash
