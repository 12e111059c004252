#include "base/epochtime.h"
#include "platform/cluster/clusterfindings.h"
#include "platform/cluster/mustmatch.h"
#include "platform/cluster/nodeturnover.h"

#include <QTest>

using namespace mdash;
using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qint64 now = 1'700'000'000'000;
constexpr qint64 hour = 3'600'000;
const QString clusterId = u"0123456789abcdef0123456789abcdef"_s;

Fingerprints keyOf(const char *secret)
{
    return Fingerprints(Secret(secret));
}

ClusterNode node(const QString &name, const char *secret = "the key of the cluster")
{
    ClusterNode node;
    node.id = name;
    node.name = name;
    node.release = 1;
    node.state = NodeState::Ready;
    node.startedAt = now - 100 * hour;
    node.heartbeatAt = now;
    node.fingerprints = keyOf(secret).of({timeZoneData()}, clusterId);
    node.detail = u"{}"_s;
    return node;
}

ClusterState clusterOf(std::vector<ClusterNode> nodes)
{
    return {now, clusterId, keyOf("the key of the cluster").keyCheck(clusterId), std::move(nodes), {}};
}

/// As a node publishes the lines "section.key=value". A value that ends with " (default)" has that origin.
QString published(const QString &lines)
{
    QStringList entries;
    for (QString line : lines.split(u'\n', Qt::SkipEmptyParts)) {
        const QString origin = line.endsWith(u" (default)") ? u"default"_s : u"command line"_s;
        const QString name = line.remove(u" (default)"_s).section(u'=', 0, 0);
        entries += u"{'section':'%1','key':'%2','value':'%3','origin':'%4'}"_s.arg(name.section(u'.', 0, -2), name.section(u'.', -1),
                                                                                   line.section(u'=', 1), origin);
    }
    return u"[%1]"_s.arg(entries.join(u',')).replace(u'\'', u'"');
}

ClusterState withOtherRootUrl(std::vector<ClusterNode> nodes, const QString &odd)
{
    ClusterState state = clusterOf(std::move(nodes));
    for (const ClusterNode &each : state.nodes)
        state.settings[each.id] = published(each.name == odd ? u"server.root_url=https://elsewhere/"_s : u"server.root_url=https://a/"_s);
    return state;
}

ClusterNode lost(ClusterNode node, qint64 ago)
{
    node.state = NodeState::Gone;
    node.isLost = true;
    node.heartbeatAt = now - ago;
    return node;
}

ClusterNode stopped(const QString &name, qint64 ago)
{
    ClusterNode gone = lost(node(name), ago);
    gone.isLost = false;
    gone.detail = uR"({"shuttingDown":true})"_s;
    return gone;
}

NodesStore::Arrival arrival(const QString &name, qint64 ago)
{
    return {name, fromEpochMillis(now - ago)};
}

QString listedAfter(std::vector<ClusterNode> nodes, const std::vector<NodesStore::Arrival> &arrivals)
{
    ClusterState state = clusterOf(std::move(nodes));
    removeRetiredNodes(state, arrivals);
    QString names;
    for (const ClusterNode &each : state.nodes)
        names += each.name;
    return names;
}

} // namespace

class tst_clusterfindings : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void equalNodes_haveNone()
    {
        const ClusterState state = clusterOf({node(u"a"_s), node(u"b"_s), node(u"c"_s)});
        QVERIFY(findingsOf(state).empty());
        const ClusterHealth health = healthOf(state, {});
        QCOMPARE(health.level, ClusterHealth::Level::Ok);
        QCOMPARE(health.text, u"All 3 nodes are ready."_s);
    }

    void otherRootUrl_namesTheFew()
    {
        const auto findings = findingsOf(withOtherRootUrl({node(u"a"_s), node(u"b"_s), node(u"c"_s)}, u"c"_s));
        QCOMPARE(findings.size(), 1U);
        QCOMPARE(findings[0].kind, u"setting-differs"_s);
        QCOMPARE(findings[0].level, FindingLevel::Red);
        QCOMPARE(findings[0].key, u"root_url"_s);
        QCOMPARE(findings[0].nodes, QStringList{u"c"_s});
        QCOMPARE(findings[0].text, u"[server] root_url of c differs from that of a, b."_s);
        QVERIFY(findings[0].advice.contains(u"[server] root_url"_s));
        QCOMPARE(findings[0].messageId(), u"cluster.finding.setting-differs"_s);
    }

    void otherRootUrl_namesAllWhereThereAreNoMany()
    {
        const auto findings = findingsOf(withOtherRootUrl({node(u"a"_s), node(u"b"_s)}, u"b"_s));
        QCOMPARE(findings[0].nodes, QStringList({u"a"_s, u"b"_s}));
        QCOMPARE(findings[0].text, u"[server] root_url differs between a, b."_s);
    }

    void settings_areComparedByMeaning_data()
    {
        QTest::addColumn<QString>("one");
        QTest::addColumn<QString>("other");
        QTest::addColumn<QString>("keys"); // with "!" if critical
        const auto row = [](const char *name, const char *one, const char *other, const char *keys) {
            QTest::newRow(name) << QString::fromUtf8(one) << QString::fromUtf8(other) << QString::fromUtf8(keys);
        };
        row("any setting", "auth.anonymous.org_role=Viewer", "auth.anonymous.org_role=Admin", "org_role");
        row("a key of many sections", "snapshots.enabled=true\nquota.enabled=true", "snapshots.enabled=false\nquota.enabled=false",
            "quota.enabled snapshots.enabled");
        row("critical", "smtp.enabled=true", "smtp.enabled=false (default)", "enabled!");
        row("per node", "server.http_port=1", "server.http_port=2", "");
        row("boolean", "snapshots.enabled=On", "snapshots.enabled=true", "");
        row("duration", "audit.retention=1d", "audit.retention=24h", "");
        row("URL", "server.root_url=https://A", "server.root_url=https://a/", "");
        row("list", "live.allowed_origins=a, b", "live.allowed_origins=b a", "");
        row("only one release has it", "smtp.timeout=1m\nsmtp.future=1", "smtp.future=2", "");
        row("changed default", "audit.retention=90d (default)", "audit.retention=30d (default)", "");
        row("derived default", "server.root_url=http://a:1/ (default)", "server.root_url=http://a:2/ (default)", "root_url!");
        row("method is off", "auth.okta.enabled=false\nauth.okta.name=a", "auth.okta.enabled=false\nauth.okta.name=b", "");
        row("method is on", "auth.okta.enabled=true\nauth.okta.name=a", "auth.okta.enabled=true\nauth.okta.name=b", "[auth.okta]!");
        row("missing provider", "auth.generic_oauth_a.enabled=true", "", "[auth.generic_oauth_*]!");
        row("missing header", "server.custom_response_headers.A=1", "", "server.custom_response_headers");
        row("same toggle", "feature_toggles.enable=a", "feature_toggles.a=true", "");
        row("same mode", "unified_alerting.evaluation_mode=single",
            "unified_alerting.evaluation_mode=all\nunified_alerting.ha_single_node_evaluation=true", "");
    }

    void settings_areComparedByMeaning()
    {
        QFETCH(QString, one);
        QFETCH(QString, other);
        ClusterState state = clusterOf({node(u"a"_s), node(u"b"_s)});
        state.settings = {{u"a"_s, published(one)}, {u"b"_s, published(other)}};
        QStringList keys;
        for (const Finding &finding : findingsOf(state))
            keys += finding.key + (finding.level == FindingLevel::Red ? u"!"_s : QString());
        QTEST(keys.join(u' '), "keys");
    }

    void quotesInLists_count()
    {
        ClusterState state = clusterOf({node(u"a"_s), node(u"b"_s)});
        state.settings = {{u"a"_s, published(u"auth.okta.allowed_groups=On call"_s)},
                          {u"b"_s, published(u"auth.okta.allowed_groups=\\'On call\\'"_s)}};
        QCOMPARE(findingsOf(state).size(), 1U);
    }

    void otherSecretKey_isTheOnlyThingSaidOfANode()
    {
        const auto findings = findingsOf(withOtherRootUrl({node(u"a"_s), node(u"b"_s), node(u"c"_s, "another key altogether")}, u"c"_s));
        QCOMPARE(findings.size(), 1U);
        QCOMPARE(findings[0].kind, u"secret-key-differs"_s);
        QCOMPARE(findings[0].key, u"secret_key"_s);
        QCOMPARE(findings[0].level, FindingLevel::Red);
        QCOMPARE(findings[0].nodes, QStringList{u"c"_s});
    }

    void twoSecretKeys_areTheOnlyDifferenceBeforeTheClusterHasOne()
    {
        ClusterState state = clusterOf({node(u"a"_s), node(u"b"_s, "another key altogether")});
        state.keyCheck.clear();
        const auto findings = findingsOf(state);
        QCOMPARE(findings.size(), 1U);
        QCOMPARE(findings[0].key, u"secret_key"_s);
        QCOMPARE(findings[0].nodes, QStringList({u"a"_s, u"b"_s}));
    }

    void goneAndSilentNodes_areNotCompared()
    {
        ClusterNode starting = node(u"c"_s);
        starting.fingerprints = u"{}"_s;
        ClusterNode left = node(u"b"_s);
        left.state = NodeState::Gone;
        const ClusterState state = withOtherRootUrl({node(u"a"_s), left, starting}, u"b"_s);
        QVERIFY(findingsOf(state).empty());
        QCOMPARE(healthOf(state, {}).nodes, 2);
    }

    void clocks_areYellowThenRed()
    {
        ClusterNode fine = node(u"a"_s), slow = node(u"b"_s), wild = node(u"c"_s);
        fine.clockOffset = -500;
        slow.clockOffset = -501;
        const auto yellow = findingsOf(clusterOf({fine, slow}));
        QCOMPARE(yellow.size(), 1U);
        QCOMPARE(yellow[0].kind, u"clock-offset"_s);
        QCOMPARE(yellow[0].level, FindingLevel::Yellow);
        QCOMPARE(yellow[0].nodes, QStringList{u"b"_s});
        wild.clockOffset = 60'001;
        QCOMPARE(findingsOf(clusterOf({fine, slow, wild}))[0].level, FindingLevel::Red);
    }

    void names_shouldDiffer()
    {
        const auto findings = findingsOf(clusterOf({node(u"a"_s), node(u"a"_s), node(u"b"_s)}));
        QCOMPARE(findings[0].kind, u"node-name-twice"_s);
        QCOMPARE(findings[0].key, u"instance_name"_s);
        QCOMPARE(findings[0].nodes, QStringList{u"a"_s});
    }

    void releases_mayMixForADay()
    {
        ClusterNode fresh = node(u"b"_s);
        fresh.release = 2;
        fresh.startedAt = now - 23 * hour;
        QVERIFY(findingsOf(clusterOf({node(u"a"_s), fresh})).empty());
        fresh.startedAt = now - 25 * hour;
        QCOMPARE(findingsOf(clusterOf({node(u"a"_s), fresh}))[0].kind, u"mixed-releases"_s);
    }

    void migration_mayStandForFiveMinutes()
    {
        ClusterState state = clusterOf({node(u"a"_s)});
        state.schemaMovedAt = now - 299'000;
        QVERIFY(findingsOf(state).empty());
        state.schemaMovedAt = now - 420'000;
        const auto findings = findingsOf(state);
        QCOMPARE(findings[0].kind, u"migration-stalled"_s);
        QVERIFY(findings[0].text.contains(u"7 minutes"_s));
    }

    void lostNodes_matterUntilTheyReturnOrAreRetired()
    {
        const ClusterState state = clusterOf({node(u"a"_s), lost(node(u"b"_s), hour)});
        const auto findings = findingsOf(state);
        QCOMPARE(findings[0].kind, u"node-lost"_s);
        const ClusterHealth health = healthOf(state, findings);
        QCOMPARE(health.level, ClusterHealth::Level::Degraded);
        QCOMPARE(health.text, u"1 of 2 nodes are ready; not ready: b."_s);
        QCOMPARE(health.names, QStringList{u"b"_s});

        const ClusterState later = clusterOf({node(u"a"_s), lost(node(u"b"_s), 25 * hour)});
        QCOMPARE(findingsOf(later), findings);
        QCOMPARE(healthOf(later, {}).level, ClusterHealth::Level::Degraded);
    }

    void lostNodes_areNotMissedWhenTheirNameIsBack()
    {
        ClusterNode again = node(u"b"_s);
        again.id = u"another"_s;
        again.startedAt = now - hour / 2;
        const ClusterState state = clusterOf({node(u"a"_s), lost(node(u"b"_s), hour), again});
        QVERIFY(findingsOf(state).empty());
        QCOMPARE(healthOf(state, {}).text, u"All 2 nodes are ready."_s);
    }

    void newNode_replacesOneNodeThatWasLostBefore()
    {
        const std::vector nodes{lost(node(u"a"_s), 3 * hour), lost(node(u"b"_s), 2 * hour), node(u"c"_s)};
        QCOMPARE(listedAfter(nodes, {arrival(u"x"_s, 4 * hour)}), u"abc"_s);
        QCOMPARE(listedAfter(nodes, {arrival(u"x"_s, hour)}), u"ac"_s);
        QCOMPARE(listedAfter(nodes, {arrival(u"a"_s, hour)}), u"bc"_s);
        QCOMPARE(listedAfter(nodes, {arrival(u"x"_s, hour), arrival(u"y"_s, hour)}), u"c"_s);
    }

    void successorOfAStoppedNode_doesNotHideALostOne()
    {
        const std::vector nodes{lost(node(u"a"_s), hour), stopped(u"b"_s, 300'000)};
        QCOMPARE(listedAfter(nodes, {arrival(u"x"_s, 290'000)}), u"a"_s);
        QCOMPARE(listedAfter(nodes, {arrival(u"x"_s, 0)}), u"b"_s);
    }

    void stoppedNodes_areListedForTenMinutes() { QCOMPARE(listedAfter({stopped(u"a"_s, 590'000), stopped(u"b"_s, 610'000)}, {}), u"a"_s); }

    void differingFiles_areReportedOnceTheyHaveSettled()
    {
        ClusterNode a = node(u"a"_s), b = node(u"b"_s);
        for (ClusterNode *each : {&a, &b})
            each->fingerprints = keyOf("the key of the cluster").of({{provisioningFilesName(), each->name}}, clusterId);
        QCOMPARE(findingsOf(clusterOf({a, b})).size(), 1U);
        b.detail = uR"({"filesSettling":true})"_s;
        QVERIFY(findingsOf(clusterOf({a, b})).empty());
    }

    void ownFindings_areReadFromHeartbeats()
    {
        const Finding own{u"listen-unavailable"_s, FindingLevel::Yellow, {}, {}, u"A pooler swallows LISTEN."_s, u"Connect directly."_s, 0};
        ClusterNode a = node(u"a"_s), b = node(u"b"_s);
        a.detail = b.detail = QString::fromStdString("{\"findings\":" + writeOwnFindings({own}) + "}");
        const auto findings = findingsOf(clusterOf({a, b}));
        QCOMPARE(findings.size(), 1U);
        QCOMPARE(findings[0].kind, own.kind);
        QCOMPARE(findings[0].text, own.text);
        QCOMPARE(findings[0].advice, own.advice);
        QCOMPARE(findings[0].nodes, QStringList({u"a"_s, u"b"_s}));
    }

    void red_comesFirstAndKnowsItsTime()
    {
        ClusterNode odd = node(u"c"_s);
        odd.clockOffset = 700;
        ClusterState state = withOtherRootUrl({node(u"a"_s), node(u"b"_s), odd}, u"c"_s);
        state.openFindings = {{u"setting-differs:root_url"_s, 42}};
        const auto findings = findingsOf(state);
        QCOMPARE(findings.size(), 2U);
        QCOMPARE(findings[0].id(), u"setting-differs:root_url"_s);
        QCOMPARE(findings[0].since, 42);
        QCOMPARE(findings[1].since, 0);
        QCOMPARE(healthOf(state, findings).text, u"All nodes are ready, but there are warnings."_s);
    }

    void health_isDownWithoutAReadyNode()
    {
        ClusterNode starting = node(u"a"_s);
        starting.state = NodeState::Starting;
        const ClusterState state = clusterOf({starting});
        QCOMPARE(healthOf(state, {}).level, ClusterHealth::Level::Down);
        QCOMPARE(healthOf(clusterOf({}), {}).level, ClusterHealth::Level::Down);
    }

    void fingerprints_tellNoValues()
    {
        const Fingerprints prints = keyOf("the key of the cluster");
        const QString json = prints.of({{u"server.root_url"_s, u"https://a/"_s}}, clusterId);
        QVERIFY(!json.contains(u"https"_s));
        QCOMPARE(readFingerprints(json).value(u"server.root_url"_s).size(), 16);
        QVERIFY(prints.print(u"a"_s, u"x"_s) != prints.print(u"b"_s, u"x"_s));
        QVERIFY(prints.print(u"a"_s, u"x"_s) != keyOf("another key altogether").print(u"a"_s, u"x"_s));
        QCOMPARE(prints.keyCheck(clusterId).size(), 64);
        QVERIFY(readFingerprints(u"not json"_s).isEmpty());
    }
};

QTEST_APPLESS_MAIN(tst_clusterfindings)
#include "tst_clusterfindings.moc"
