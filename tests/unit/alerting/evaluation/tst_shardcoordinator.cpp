#include "alertrules.h"
#include "base/try.h"
#include "evaluatingnode.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/states/outagerecovery.h"

#include <QRandomGenerator>
#include <QRegularExpression>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

/// Stored rules from their first evaluation to their deletion, on one node and on two.
class tst_ShardCoordinator : public QObject
{
    Q_OBJECT

    AlertRule m_rule;

    template<class Write>
    static void write(Database &database, Write write)
    {
        QVERIFY(database.transact([&](Transaction &transaction) -> Result<void> {
            AlertRulesStore store(database);
            const auto change = store.nextChange(transaction, OrgId{1});
            return change ? write(store, *change) : tl::unexpected(change.error());
        }));
    }
    void insert(Database &database) const
    {
        write(database, [&](AlertRulesStore &store, qint64 change) { return store.insert(m_rule, change, u"me"_s).map([](qint64) {}); });
    }
    void update(Database &database) const
    {
        write(database, [&](AlertRulesStore &store, qint64 change) { return store.update(m_rule, change, u"me"_s); });
    }
    void remove(Database &database) const
    {
        write(database, [&](AlertRulesStore &store, qint64) { return store.remove(m_rule.orgId, {m_rule.uid}); });
    }
    /// The state history, such as "Alerting" or "Normal RuleDeleted".
    static std::vector<QString> history(Database &database)
    {
        return database
            .select(u"SELECT to_state, reason FROM alert_transition ORDER BY tick"_s, {},
                    [](const Row &row) { return u"%1 %2"_s.arg(row.text(0), row.text(1)).trimmed(); })
            .value();
    }

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void init()
    {
        m_rule = loadRule();
        m_rule.data[0].datasourceUid = "numbers";
        m_rule.data[0].model = R"({"scenarioId":"csv_metric_values","stringInput":"1,2,3"})";
    }

    void overdueRules_startGradually()
    {
        TEST_DATABASE(database);
        EvaluatingNode node(database, u"a"_s);
        node.addSource();
        m_rule.interval = 24h;
        write(database, [&](AlertRulesStore &store, qint64 change) -> Result<void> {
            for (int number = 0; number < 510; ++number) {
                m_rule.uid = m_rule.title = QString::number(number);
                TRY(store.insert(m_rule, change, u"me"_s));
            }
            return {};
        });
        QVERIFY(node.coordinator.run(node.context, false)); // without shards, so that nothing is written
        const auto evaluated = [&] {
            return std::ranges::count_if(*node.ruleRegistry.rules(), [](const auto &rule) { return rule->durationMs() >= 0; });
        };
        node.pass(0s);
        QCOMPARE(evaluated(), 500);
        node.pass(1s);
        QCOMPARE(evaluated(), 510);
    }

    void rule_isTrackedFromItsFirstEvaluationToItsDeletion()
    {
        TEST_DATABASE(database);
        EvaluatingNode node(database, u"a"_s);
        node.addSource();
        insert(database);
        node.keep();
        QCOMPARE(node.shards.heldCount(), 64);
        node.pass(0s);
        QCOMPARE(history(database), std::vector{u"Alerting"_s});
        QCOMPARE(node.ruleRegistry.rules()->front()->isHeld(), true);

        const qint64 before = node.context.database->statementCount();
        for (int i = 0; i < 5; ++i)
            node.pass(10s);
        QCOMPARE(node.context.database->statementCount(), before); // nothing changed, so the database is not queried
        QCOMPARE(history(database).size(), 1u);

        remove(database);
        node.keep();
        QCOMPARE(history(database), (std::vector{u"Alerting"_s, u"Normal RuleDeleted"_s}));
        QVERIFY(AlertStatesStore(database).all()->empty());

        insert(database); // its version numbers start again
        node.keep();
        node.pass(10s);
        QCOMPARE(history(database).back(), u"Alerting"_s);
    }

    void pausedRule_resolvesAndStartsAgain()
    {
        TEST_DATABASE(database);
        EvaluatingNode node(database, u"a"_s);
        node.addSource();
        insert(database);
        node.keep();
        node.pass(0s);
        m_rule.isPaused = true;
        update(database);
        node.keep();
        QCOMPARE(history(database).back(), u"Normal Paused"_s);
        node.pass(10s);
        QCOMPARE(history(database).size(), 2u);
        m_rule.isPaused = false;
        update(database);
        node.keep();
        node.pass(20s);
        QCOMPARE(history(database).size(), 3u);
    }

    void ruleThatMovesToAnotherGroup_keepsItsState()
    {
        TEST_DATABASE(database);
        EvaluatingNode node(database, u"a"_s);
        node.addSource();
        insert(database);
        QVERIFY(database->execute(u"UPDATE alert_shard SET epoch = shard * 10"_s)); // some epochs are higher, some lower
        node.keep();
        node.pass(0s);
        for (int i = 1; i <= 4; ++i) {
            m_rule.group = QString::number(i);
            update(database);
            node.keep(); // synchronises the time again
            node.pass(i * 10s);
            QVERIFY(node.ruleRegistry.rules()->front()->isHeld());
        }
        QCOMPARE(history(database), std::vector{u"Alerting"_s});
        QCOMPARE((*AlertStatesStore(database).find(m_rule.orgId, m_rule.uid))->ruleVersion, 5);
    }

    void standby_recordsItsBufferedResultsWhenTheOwnerIsGone()
    {
        TEST_DATABASE(database);
        EvaluatingNode a(database, u"a"_s), b(database, u"b"_s);
        a.addSource();
        a.keep();
        insert(database); // a owns every shard, and dies before it loads the rule
        b.keep();
        QCOMPARE(b.shards.heldCount(), 0);
        b.pass(0s);
        QVERIFY(history(database).empty());
        QVERIFY(database->execute(u"UPDATE alert_shard SET lease_until = DBNOW - 3000"_s));
        b.keep();
        QCOMPARE(b.shards.heldCount(), 64);
        QCOMPARE(history(database), std::vector{u"Alerting"_s});
        QCOMPARE(database->selectOne(u"SELECT epoch FROM alert_rule_state"_s, {}, [](const Row &row) { return row.integer(0); })->value(),
                 2);
    }

    void pendingTime_isStoredWhileTheShardIsBehind()
    {
        TEST_DATABASE(database);
        EvaluatingNode node(database, u"a"_s);
        node.addSource();
        m_rule.pendingFor = 1h;
        insert(database);
        QVERIFY(database->execute(u"UPDATE alert_shard SET evaluated_to = DBNOW - 60000"_s));
        node.keep();
        const auto storedAfter = [&](Millis time) {
            node.pass(time);
            return AlertStatesStore(database).find(m_rule.orgId, m_rule.uid)->value().lastTick;
        };
        const TimePoint first = storedAfter(0s);
        QCOMPARE(storedAfter(10s), first + 10s);
    }

    void inShardMode_aNodeHoldsOnlyItsOwnRules()
    {
        TEST_DATABASE(database);
        EvaluatingNode a(database, u"a"_s, EvaluationMode::Shard), b(database, u"b"_s, EvaluationMode::Shard);
        a.addSource();
        insert(database);
        const auto loaded = [&] {
            a.keep();
            b.keep();
            return QList{a.ruleRegistry.rules()->size(), b.ruleRegistry.rules()->size()};
        };
        QCOMPARE(loaded(), (QList<std::size_t>{1, 0}));
        QCOMPARE(a.ruleRegistry.hash(), b.ruleRegistry.hash());
        QVERIFY(database->execute(u"DELETE FROM cluster_node WHERE node_id = 'a'"_s));
        QVERIFY(database->execute(u"UPDATE alert_shard SET lease_until = DBNOW - 3000"_s));
        b.keep();
        QCOMPARE(loaded(), (QList<std::size_t>{0, 1}));
    }

    void editsDuringFailovers_keepTheAlertAndItsStart()
    {
        for (quint32 seed = 1; seed <= 4; ++seed) {
            TEST_DATABASE(database);
            QRandomGenerator random(seed);
            const EvaluationMode mode = seed % 2 ? EvaluationMode::Shard : EvaluationMode::All;
            m_rule.pendingFor = seed > 2 ? 1h : 0h;
            insert(database);
            std::unique_ptr<EvaluatingNode> node;
            std::set<TimePoint> starts;
            for (int step = 0; step < 8; ++step) {
                m_rule.group = QString::number(random.bounded(2));
                m_rule.keepFiringFor = random.bounded(3) * 1min;
                m_rule.data[0].model =
                    uR"({"scenarioId":"csv_metric_values","stringInput":"%1"})"_s.arg(random.bounded(3, 9)).toStdString();
                update(database);
                if (!node || random.bounded(2) == 0) { // the owner dies before it has seen the edit
                    QVERIFY(database->execute(u"DELETE FROM cluster_node"_s));
                    QVERIFY(database->execute(u"UPDATE alert_shard SET lease_until = DBNOW - 3000"_s));
                    node = std::make_unique<EvaluatingNode>(database, u"n%1"_s.arg(step), mode);
                }
                if (step == 0)
                    node->addSource();
                node->keep();
                node->pass(step * 20s);
                const auto state = AlertStatesStore(database).find(m_rule.orgId, m_rule.uid)->value();
                QCOMPARE(state.ruleVersion, step + 2);
                starts.insert(state.instances.at(0).since);
            }
            QCOMPARE(history(database), std::vector{seed > 2 ? u"Pending"_s : u"Alerting"_s});
            QCOMPARE(starts.size(), 1u);
        }
    }

    void afterAnOutage_theOwnerStoresItsResultsAndEndsTheRecovery()
    {
        TEST_DATABASE(database);
        EvaluatingNode node(database, u"a"_s);
        node.addSource();
        m_rule.pendingFor = 20s;
        insert(database);
        node.keep();
        // The database's clock does not advance here, so its present must lie well between the first and the last evaluation.
        node.time.set(*node.time.now() - 20s, node.clock.now());
        node.pass(0s);
        node.shared.isDatabaseAvoided = true;
        const qint64 before = node.context.database->statementCount();
        for (int i = 0; i < 6; ++i)
            node.pass(10s);
        QCOMPARE(node.context.database->statementCount(), before);
        QVERIFY(database->execute(u"UPDATE alert_shard SET lease_until = DBNOW - 45000"_s));
        QVERIFY(OutageRecovery(database).isInProgress(false).value());
        node.keep(); // finds results that are not stored, and stores them afterwards
        QCOMPARE(history(database), (std::vector{u"Pending"_s, u"Alerting"_s}));
        QVERIFY(OutageRecovery(database).isInProgress(false).value());
        node.keep();
        QVERIFY(!OutageRecovery(database).isInProgress(false).value());
    }

    void changeBehindTheCounters_isLoadedWithinAMinute_data()
    {
        QTest::addColumn<QString>("change");
        QTest::newRow("rule") << u"UPDATE alert_rule SET title = 'Restored'"_s;
        QTest::newRow("policies") << u"UPDATE alert_config SET config = REPLACE(config, 'Before', 'Restored')"_s;
        QTest::newRow("data source") << u"UPDATE data_source SET name = 'Restored', version = version + 1"_s;
    }
    void changeBehindTheCounters_isLoadedWithinAMinute()
    {
        QFETCH(const QString, change);
        TEST_DATABASE(database);
        EvaluatingNode node(database, u"a"_s);
        node.addSource();
        insert(database);
        QVERIFY(node.context.configs.change(m_rule.orgId, u"me"_s, [](NotificationDocument &document) {
            document.contactPoints.emplace_back().name = u"Before"_s;
            return Result<void>();
        }));
        const auto isLoadedAfter = [&](Millis time) {
            node.clock.advance(time);
            node.keep();
            const auto points = node.shared.configs.lastKnown(m_rule.orgId)->contactPoints;
            return node.ruleRegistry.find(m_rule.orgId, m_rule.uid)->rule()->rule.title == u"Restored" ||
                   std::ranges::any_of(points, [](const auto &each) { return each.name == u"Restored"; }) ||
                   node.shared.sources.find(m_rule.orgId, {{}, "numbers"}).value()->name == "Restored";
        };
        QVERIFY(!isLoadedAfter(0s) && !isLoadedAfter(DefinitionCheck::interval) && !node.shared.hasForeignChanges);
        QVERIFY(database->execute(change));
        QVERIFY(!isLoadedAfter(1s));
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(u"changed outside the nodes"_s));
        QVERIFY(isLoadedAfter(DefinitionCheck::interval) && node.shared.hasForeignChanges);
    }

    void rulesThatReturnBetweenTwoComparisons_areLoadedAgain()
    {
        TEST_DATABASE(database);
        EvaluatingNode node(database, u"a"_s);
        node.addSource();
        insert(database);
        const auto loadedAfter = [&](Millis time) {
            node.clock.advance(time);
            node.keep();
            return node.ruleRegistry.rules()->size();
        };
        QVERIFY(loadedAfter(0s) == 1 && loadedAfter(DefinitionCheck::interval) == 1);
        QVERIFY(database->run(u"CREATE TEMPORARY TABLE backup_rule AS SELECT * FROM alert_rule"_s));
        QVERIFY(database->execute(u"DELETE FROM alert_rule"_s));
        node.coordinator.reloadRules();
        QCOMPARE(loadedAfter(1s), 0u);
        QVERIFY(database->execute(u"INSERT INTO alert_rule {ownid} SELECT * FROM backup_rule"_s));
        QCOMPARE(loadedAfter(DefinitionCheck::interval), 1u);
    }

    void missingSource_isAnErrorOfTheRule()
    {
        TEST_DATABASE(database);
        EvaluatingNode node(database, u"a"_s);
        insert(database);
        node.keep();
        node.pass(0s);
        const auto state = AlertStatesStore(database).find(m_rule.orgId, m_rule.uid);
        QCOMPARE((*state)->health, "error");
        QCOMPARE((*state)->lastError, "query A: Data source not found");
        QCOMPARE(history(database), std::vector{u"Error Error"_s});
    }
};

QTEST_GUILESS_MAIN(tst_ShardCoordinator)
#include "tst_shardcoordinator.moc"
