#include "features/maintenance/checks/patroniprobe.h"
#include "features/maintenance/checks/verdicts.h"
#include "platform/storage/succession.h"
#include "support/fakeupstream.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace mdash;
using namespace Qt::StringLiterals;

namespace {

// The fields are those of Patroni 3.0.2 and 4.0.7. All members respond at second 1000 of their own clocks.
constexpr auto patroniCommon = R"({"state": "running", "timeline": 2, "dcs_last_seen": 999, "database_system_identifier": "77",
                                   "patroni": {"version": "3.0.2"}})";
constexpr std::array patroniStates{
    R"({"role": "master", "xlog": {"location": 5000000}, "replication": [{"state": "streaming"}, {"state": "streaming"}]})",
    R"({"role": "replica", "xlog": {"received_location": 5000000}, "sync_standby": true})",
    R"({"role": "replica", "xlog": {"received_location": 1000}})"};
constexpr auto patroniConfig = R"({"ttl": 20, "synchronous_mode": true, "synchronous_mode_strict": true})";

std::string mergedObjects(const QByteArrayList &objects)
{
    QVariantMap all;
    for (const QByteArray &object : objects)
        all.insert(QJsonDocument::fromJson(object).object().toVariantMap());
    return QJsonDocument::fromVariant(all).toJson().toStdString();
}

/// @p changes replaces fields of the primary, the synchronous standby, the other standby and the settings. "down" fails that response.
SurvivalFacts factsWithPatroni(const QByteArrayList &changes)
{
    test::FakeUpstream server;
    QStringList urls;
    for (qsizetype i = 0; i < std::ssize(patroniStates); ++i) {
        const std::string path = "/" + std::to_string(i);
        urls.append(QString::fromStdString(server.url() + path));
        const std::string state = mergedObjects({patroniCommon, patroniStates[static_cast<std::size_t>(i)], changes.value(i)});
        server.answer(path + "/patroni", changes.value(i) == "down" ? "Bad Gateway" : state, 200,
                      "Date: Thu, 01 Jan 1970 00:16:40 GMT\r\n");
        server.answer(path + "/config", changes.value(3) == "down" ? "" : mergedObjects({patroniConfig, changes.value(3)}));
    }
    DatabaseOptions database;
    database.succession = std::make_shared<Succession>(QString(), QStringList(), nullptr);
    database.succession->use({.isWritable = true, .identity = u"77:16400:00000002"_s});
    Egress egress({});
    return {.nodes = {{.network = NetworkReport{.databaseHosts = 3, .patroni = probePatroni(egress, {urls}, database)}}},
            .replication = Replication{.isSynchronous = true, .needsEveryStandby = true}};
}

} // namespace

class tst_PatroniProbe : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theChecksAreGoodOnlyIfPatroniWouldAct_data()
    {
        QTest::addColumn<QByteArrayList>("changes");
        QTest::addColumn<QString>("failover");
        QTest::addColumn<bool>("isStandbyReplaced");
        const auto row = [](const char *name, const QByteArrayList &changes, const QString &failover, bool isStandbyReplaced) {
            QTest::newRow(name) << changes << failover << isStandbyReplaced;
        };
        const QString good = u"good: If the primary"_s, none = u"bad: Patroni has no standby"_s;
        const QString stuck = u"bad: Patroni would promote a standby, but"_s;
        const QByteArray excluded = R"({"tags": {"nofailover": true}})", asynchronous = R"({"synchronous_mode": "off"})";
        const QByteArray stranger = R"({"database_system_identifier": "78"})";
        row("healthy", {}, good, true);
        row("version 4 with a quorum",
            {R"({"role": "primary"})", R"({"sync_standby": false, "quorum_standby": true})", {}, R"({"synchronous_mode": "quorum"})"}, good,
            true);
        row("paused", {R"({"pause": true})"}, u"bad: Patroni is paused"_s, false);
        row("etcd has no majority", {R"({"failsafe_mode_is_active": true})"}, u"bad: Patroni on 127.0.0.1 does not reach etcd"_s, false);
        row("etcd is down", {{}, {}, {}, "down"}, u"bad: Patroni on 127.0.0.1 does not reach etcd"_s, false);
        row("the successor has lost etcd", {{}, R"({"dcs_last_seen": 900})"}, none, true);
        row("the successor's Patroni is down", {{}, "down"}, none, false);
        row("the successor is excluded", {{}, excluded}, none, false);
        row("the successor has no priority", {{}, R"({"tags": {"failover_priority": 0}})"}, none, false);
        row("the successor is stopped", {{}, R"({"state": "stopped"})"}, none, false);
        row("no standby is synchronous yet", {{}, R"({"sync_standby": false})"}, none, true);
        row("the spare may not be synchronous", {{}, {}, R"({"tags": {"nosync": true}})"}, stuck, false);
        row("the spare's Patroni is down", {{}, {}, "down"}, stuck, false);
        row("the spare does not stream", {R"({"replication": [{"state": "streaming"}]})"}, stuck, false);
        row("commits go on without a standby", {{}, {}, "down", R"({"synchronous_mode_strict": false})"}, good, true);
        row("asynchronous with a current standby", {{}, {}, {}, asynchronous}, good, false);
        row("asynchronous with only a lagging standby", {{}, excluded, {}, asynchronous}, none, false);
        row("no member responds", {"down", "down", "down"}, u"unknown: No Patroni member"_s, false);
        row("the Patroni of another database", {stranger, stranger, stranger}, u"unknown: No Patroni member"_s, false);
    }

    void theChecksAreGoodOnlyIfPatroniWouldAct()
    {
        QFETCH(QByteArrayList, changes);
        QFETCH(QString, failover);
        const SurvivalFacts facts = factsWithPatroni(changes);

        const CheckVerdict verdict = judgeFailover(facts);

        const QString found = u"%1: %2"_s.arg(QLatin1StringView(std::string(nameOf(verdict.state))), verdict.evidence.english());
        QCOMPARE(found.left(failover.size()), failover);
        QTEST(judgeSynchronousCommits(facts).state == CheckState::Good, "isStandbyReplaced");
    }
};

QTEST_GUILESS_MAIN(tst_PatroniProbe)
#include "tst_patroniprobe.moc"
