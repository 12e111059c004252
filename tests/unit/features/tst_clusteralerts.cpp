#include "features/maintenance/problems/clusteralerts.h"
#include "platform/cluster/clusterfindings.h"

#include <QRandomGenerator>
#include <QTest>

using namespace mdash;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Three nodes and a database with a synchronous standby, judged in rounds of ten seconds.
class WatchedCluster
{
public:
    WatchedCluster()
    {
        facts.isShared = true;
        facts.cluster.now = 1'800'000'000'000;
        facts.connections = ConnectionLimit{{20, 100}};
        for (const QString &name : {u"a"_s, u"b"_s, u"c"_s})
            facts.cluster.nodes.push_back({.id = name, .name = name, .state = NodeState::Ready, .detail = u"{}"_s});
        setStandbys(1);
        backUp();
    }

    ClusterNode &node(int place) { return facts.cluster.nodes.at(static_cast<std::size_t>(place)); }
    void setStandbys(int count) { facts.replication = Replication{count, count > 0, false, 0, Replication::Lag()}; }
    void backUp() { facts.backups.received = ClusterTask{.startedAt = facts.cluster.now}; }
    void setState(int place, NodeState state, bool isLost = false)
    {
        node(place).state = state;
        node(place).isLost = isLost;
    }
    /// It has failed and runs again.
    void recover(int place, qint64 failedAt)
    {
        facts.failedAt[node(place).name] = failedAt;
        setState(place, NodeState::Ready);
    }

    void pass(Millis time, bool uninterrupted = true)
    {
        for (Millis passed = 0ms; passed < time; passed += 10s) {
            facts.cluster.now += 10'000;
            observe();
            AlertStateUpdate update = advanceClusterAlerts(m_alerts, problemsOf(facts), fromEpochMillis(facts.cluster.now), uninterrupted);
            for (const AlertTransition &change : update.transitions) {
                const QString problem = QString::fromStdString(update.instances.at(change.labelsHash).labels.at("problem"));
                if (change.startsFiring() || change.endsFiring())
                    notified.append((change.startsFiring() ? u"+"_s : u"-"_s) + problem);
            }
            m_alerts = std::move(update.instances);
        }
    }

    ProblemFacts facts;
    std::vector<Finding> raised; // by the nodes themselves
    std::vector<DatabaseHost> hosts; // those that do not work
    QStringList notified; // "+problem" for a firing alert, "-problem" for its resolution

private:
    void observe()
    {
        for (ClusterNode &each : facts.cluster.nodes)
            each.heartbeatAt = each.isLive() ? facts.cluster.now : each.heartbeatAt;
        facts.nodes = checkedNodesOf(facts.cluster);
        for (CheckedNode &each : facts.nodes) {
            each.outage = OutageHeartbeat{facts.cluster.now};
            each.network = NetworkReport{.reachedPeers = {u"a"_s, u"b"_s, u"c"_s}, .databaseHosts = 2, .reachedDatabaseHosts = 2};
            each.network->hosts = hosts;
            each.network->reachedDatabaseHosts -= hosts.empty() ? 0 : 1;
        }
        facts.warnings = findingsOf(facts.cluster);
        std::erase_if(facts.warnings, [](const Finding &each) { return !each.kind.startsWith("no"_L1); }); // the rest needs real nodes
        facts.warnings.insert(facts.warnings.end(), raised.begin(), raised.end());
    }

    AlertInstances m_alerts;
};

QStringList firedAndResolved(const QString &problem)
{
    return {u'+' + problem, u'-' + problem};
}

} // namespace

class tst_ClusterAlerts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aKilledNodeIsOneAlert_alsoAfterItHasStartedAgain()
    {
        for (const Millis downtime : {Millis(1min), Millis(20min), Millis(26h)}) {
            WatchedCluster cluster;
            cluster.pass(1min);
            const qint64 killedAt = cluster.facts.cluster.now;
            cluster.setState(1, NodeState::Gone, true);
            cluster.pass(downtime);
            QCOMPARE(cluster.notified.size(), 1);
            cluster.recover(1, killedAt);
            cluster.pass(1h);
            QCOMPARE(cluster.notified, firedAndResolved(u"node-failed:b"_s));
        }
    }

    void aCrashIsOneAlert_althoughTheNodeIsBackAtOnce()
    {
        WatchedCluster cluster;
        cluster.recover(0, cluster.facts.cluster.now);
        cluster.pass(1h);
        QCOMPARE(cluster.notified, firedAndResolved(u"node-failed:a"_s));
    }

    void aLostStandbyIsOneAlert_althoughCommitsAreNoLongerSynchronous()
    {
        WatchedCluster cluster;
        cluster.setStandbys(0);
        cluster.pass(1h);
        cluster.setStandbys(1);
        cluster.pass(1h);
        QCOMPARE(cluster.notified, firedAndResolved(u"standbys"_s));
    }

    void aDeadReplicaIsOneAlert_alsoWhileTheNodesRestart()
    {
        WatchedCluster cluster;
        const std::vector<Finding> warnings{{u"datasource-replica-down"_s}, {u"datasource-replicas-differ"_s}};
        for (int restart = 0; restart < 3; ++restart) {
            cluster.raised = warnings;
            cluster.pass(20min);
            cluster.raised.clear();
            cluster.pass(40s);
        }
        cluster.pass(1h);
        QCOMPARE(cluster.notified, firedAndResolved(u"datasource-replica-down"_s));
    }

    void aSecondFailureOfTheSameKindIsAnAlertOfItsOwn()
    {
        WatchedCluster cluster;
        const auto warning = [](const QString &kind, const QString &key) { return Finding{.kind = u"datasource-"_s + kind, .key = key}; };
        for (const Finding &next :
             {warning(u"replica-down"_s, u"a"_s), warning(u"replica-down"_s, u"b"_s), warning(u"replicas-differ"_s, u"c"_s)}) {
            cluster.raised.push_back(next);
            cluster.pass(20min);
            QCOMPARE(std::exchange(cluster.notified, {}), QStringList{u'+' + next.id()});
        }
        for (const QString &address : {u"db-2"_s, u"db-3"_s}) {
            cluster.hosts.push_back({address});
            cluster.pass(20min);
            QCOMPARE(std::exchange(cluster.notified, {}), QStringList{u"+standbys"_s});
        }
        cluster.hosts.pop_back();
        cluster.pass(20min);
        QCOMPARE(std::exchange(cluster.notified, {}), QStringList{u"-standbys"_s});
        cluster.hosts.clear(); // as nodes that have just started, which know only that no standby is connected
        cluster.setStandbys(0);
        cluster.pass(100s);
        QCOMPARE(cluster.notified, QStringList());
    }

    void anOldBackupIsOneAlert()
    {
        WatchedCluster cluster;
        cluster.facts.backups.received->startedAt -= Millis(47h).count();
        cluster.pass(59min);
        QCOMPARE(cluster.notified, QStringList());
        cluster.pass(1h);
        cluster.backUp();
        cluster.pass(1h);
        QCOMPARE(cluster.notified, firedAndResolved(u"backup"_s));
    }

    void aCheckThatBecomesUnknownIsNotResolved_butOneThatIsHandledIs()
    {
        WatchedCluster cluster;
        cluster.setStandbys(0);
        cluster.pass(10min);
        cluster.facts.replication = Replication();
        cluster.pass(1h);
        QCOMPARE(cluster.notified, QStringList{u"+standbys"_s});
        cluster.facts.handled[u"standbys"_s] = {};
        cluster.pass(10min);
        QCOMPARE(cluster.notified, firedAndResolved(u"standbys"_s));
    }

    void timeInWhichNobodyWatchedDoesNotCountTowardsAWait()
    {
        WatchedCluster cluster;
        cluster.setStandbys(0);
        cluster.pass(1h, false);
        QCOMPARE(cluster.notified, QStringList());
    }

    void aWeekOfOrdinaryOperationsNotifiesNobody()
    {
        QRandomGenerator random(8);
        WatchedCluster cluster;
        const auto upTo = [&](Millis most) { return Millis(random.bounded(static_cast<qint64>(most.count()))); };
        const auto restart = [&](int place) {
            for (const NodeState state : {NodeState::Draining, NodeState::Gone, NodeState::Starting, NodeState::Ready}) {
                cluster.setState(place, state);
                cluster.pass(upTo(60s));
            }
        };
        cluster.facts.cluster.expectedNodes = 3;
        for (int hour = 0; hour < 7 * 24; ++hour) {
            const qint64 end = cluster.facts.cluster.now + Millis(1h).count();
            const int place = random.bounded(3);
            switch (hour % 24 == 0 ? 0 : random.bounded(1, 7)) {
            case 0: cluster.backUp(); break;
            case 1: restart(place); break;
            case 2:
                cluster.facts.isRestarting = true;
                std::ranges::for_each(std::array{0, 1, 2}, restart);
                cluster.facts.isRestarting = false;
                break;
            case 3:
                cluster.setState(place, NodeState::Draining);
                cluster.pass(upTo(50min));
                cluster.setState(place, NodeState::Ready);
                break;
            case 4: // a switchover
                cluster.setStandbys(0);
                cluster.pass(upTo(90s));
                cluster.setStandbys(1);
                break;
            case 5:
                cluster.raised = {{u"mixed-releases"_s}, {u"setting-differs"_s}};
                cluster.pass(upTo(50min));
                cluster.raised.clear();
                break;
            default: break;
            }
            cluster.pass(Millis(end - cluster.facts.cluster.now));
        }
        QCOMPARE(cluster.notified, QStringList());
    }
};

QTEST_APPLESS_MAIN(tst_ClusterAlerts)
#include "tst_clusteralerts.moc"
