#include "models/hostdiagnosis.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;

namespace {

using Hosts = std::vector<HostFinding>;

const HostFinding deadPrimary{u"db1"_s, u"down"_s, true};

HostFinding hostAt(const QString &address, std::map<QString, qint64> progress, const QString &role = u"standby"_s)
{
    return {.address = address, .role = role, .progress = std::move(progress)};
}

NodeOutageReadiness nodeFinding(const QString &name, std::optional<Hosts> hosts)
{
    return {.id = name, .name = name, .hosts = std::move(hosts)};
}

QStringList linesOf(const HostDiagnosis &diagnosis)
{
    QStringList lines;
    for (const Row &row : diagnosis.rows)
        lines.append(row.cells[0].text + u'|' + row.cells[1].text + u'|' + row.cells[2].text);
    return lines;
}

} // namespace

class tst_HostDiagnosis : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void diagnoseHosts_advises_data()
    {
        QTest::addColumn<Hosts>("hosts");
        QTest::addColumn<QString>("advice");
        const auto add = [](const char *name, const Hosts &hosts, const QString &advice) { QTest::newRow(name) << hosts << advice; };
        const HostFinding standby = hostAt(u"db2"_s, {{u"a"_s, 5}});
        add("one is ahead", {deadPrimary, standby, hostAt(u"db3"_s, {{u"a"_s, 6}})}, u"db3 is furthest ahead"_s);
        add("a tie", {deadPrimary, standby, hostAt(u"db3"_s, {{u"a"_s, 5}})}, u"equally far ahead: db2, db3."_s);
        add("an unknown position", {deadPrimary, standby, hostAt(u"db3"_s, {})}, u"cannot be compared"_s);
        add("each has what the other lacks", {deadPrimary, standby, hostAt(u"db3"_s, {{u"a"_s, 4}, {u"b"_s, 9}})}, u"cannot be compared"_s);
        add("the only standby needs no position", {deadPrimary, hostAt(u"db2"_s, {})}, u"db2 is furthest ahead"_s);
        add("an earlier timeline", {deadPrimary, standby, hostAt(u"db3"_s, {{u"a"_s, 9}}, u"outdated"_s)}, u"db2 is furthest ahead"_s);
        add("superseded", {deadPrimary, standby, hostAt(u"db3"_s, {{u"a"_s, 9}}, u"superseded"_s)}, u"db2 is furthest ahead"_s);
        add("only superseded", {deadPrimary, hostAt(u"db3"_s, {}, u"superseded"_s)}, u"admin accept-database-server db3"_s);
        add("held back", {deadPrimary, standby, hostAt(u"db3"_s, {}, u"writable"_s)}, u"db3 accepts writes, so do not promote"_s);
        add("another standby is down", {deadPrimary, standby, hostAt(u"db3"_s, {}, u"down"_s)},
            u"db2 is furthest ahead, but it may lack"_s);
        add("a single host", {deadPrimary}, u"Start the primary again, or make its address lead to a promoted standby."_s);
        add("a wrong password", {{u"db1"_s, u"refusing"_s, true}, standby}, u"db1 responds, but the nodes cannot use it"_s);
        add("a read-only primary", {{u"db1"_s, u"read-only"_s, true}, standby}, u"db1 accepts no writes"_s);
    }

    void diagnoseHosts_advises()
    {
        QFETCH(Hosts, hosts);
        QFETCH(QString, advice);

        const QString given = diagnoseHosts({nodeFinding(u"a"_s, hosts)}).advice;

        QVERIFY2(given.contains(advice), qPrintable(given));
    }

    void diagnoseHosts_warnsOfAStandbyWhoseDataEndsBeforeTheOutage()
    {
        NodeOutageReadiness node =
            nodeFinding(u"a"_s, Hosts{deadPrimary, {.address = u"db2"_s, .role = u"standby"_s, .heartbeatAt = 50'000}});
        node.outage = OutageReport{.since = 55'000};
        QVERIFY(diagnoseHosts({node}).advice.contains(u"promote that one"));

        node.outage->since = 66'000;
        QVERIFY(diagnoseHosts({node}).advice.contains(u"may lack changes"));
    }

    void diagnoseHosts_withPatroni_namesTheFurthestStandbyButAdvisesNoPromotion()
    {
        NodeOutageReadiness node = nodeFinding(u"a"_s, Hosts{deadPrimary, hostAt(u"db2"_s, {{u"a"_s, 5}})});
        node.usesPatroni = true;

        const HostDiagnosis diagnosis = diagnoseHosts({node});

        QVERIFY(diagnosis.advice.contains(u"Do not promote one by hand") && diagnosis.advice.contains(u"etcd"));
        QVERIFY(linesOf(diagnosis).contains(u"db2|Standby, furthest ahead|a"_s));
    }

    void diagnoseHosts_whenOneNodeReachesThePrimary_showsBothFindingsAndAdvisesNoPromotion()
    {
        const HostFinding standby = hostAt(u"db2"_s, {{u"a"_s, 5}});

        const HostDiagnosis diagnosis = diagnoseHosts(
            {nodeFinding(u"a"_s, Hosts{deadPrimary, standby}), nodeFinding(u"b"_s, Hosts{{u"db1"_s, u"primary"_s, true}, standby})});

        QCOMPARE(linesOf(diagnosis), (QStringList{u"db1|Primary|b"_s, u"db1|Down, was the primary|a"_s, u"db2|Standby|a, b"_s}));
        QCOMPARE(diagnosis.hosts.front().state.text, u"The nodes disagree"_s);
        QVERIFY(diagnosis.missingPrimary.isEmpty() && diagnosis.advice.contains(u"do not promote"_s));
    }

    void diagnoseHosts_showsANodeWithoutFindingsAsUnknown()
    {
        const HostDiagnosis diagnosis = diagnoseHosts({nodeFinding(u"a"_s, Hosts{deadPrimary}), nodeFinding(u"b"_s, std::nullopt)});

        QCOMPARE(linesOf(diagnosis), (QStringList{u"db1|Down, was the primary|a"_s, u"All servers|Unknown|b"_s}));
        QCOMPARE(diagnosis.missingPrimary, u"The primary database server db1 is down."_s);
        QVERIFY(diagnosis.advice.endsWith(u"make sure that it has stopped."_s));
    }
};

QTEST_APPLESS_MAIN(tst_HostDiagnosis)
#include "tst_hostdiagnosis.moc"
