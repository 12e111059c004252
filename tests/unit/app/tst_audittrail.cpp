#include "models/audittrail.h"

#include "models/auditmessages.h"
#include "models/auditrows.h"

#include <QAbstractItemModelTester>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;

namespace {

AuditPage auditPage(qint64 newest, qint64 oldest)
{
    AuditPage page{.next = oldest > 1 ? oldest : 0};
    for (qint64 id = newest; id >= oldest; --id)
        page.events.push_back({.id = id, .result = u"ok"_s});
    return page;
}

} // namespace

class tst_AuditTrail : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void takeNewest_keepsOlderOnesUnlessThereIsAGap()
    {
        KeyedModel model(auditColumns());
        const QAbstractItemModelTester tester(&model);
        AuditTrail trail;
        const auto shown = [&] {
            model.setRows(auditRows(trail.events()));
            return model.rowCount();
        };
        QVERIFY(trail.takeNewest(auditPage(9, 7)));
        trail.takeOlder(7, auditPage(6, 4));
        trail.takeOlder(7, auditPage(6, 4));
        QCOMPARE(shown(), 6);
        QVERIFY(!trail.takeNewest(auditPage(9, 7)));

        QVERIFY(trail.takeNewest(auditPage(11, 9)));
        QCOMPARE(shown(), 8);
        QCOMPARE(trail.next(), 4);

        QVERIFY(trail.takeNewest(auditPage(30, 28)));
        QCOMPARE(shown(), 3);
        QCOMPARE(trail.next(), 28);
    }

    void query_escapesValuesAndReportsInvalidOnes()
    {
        QCOMPARE((AuditFilter{.actor = u"a&b+c"_s, .result = u"ok"_s}.query().value_or(QString())), u"&actor=a%26b%2Bc&result=ok"_s);
        const qint64 start = QDate(2026, 1, 5).startOfDay().toMSecsSinceEpoch();
        QCOMPARE((AuditFilter{.from = u"2026-01-05 00:01"_s, .to = u"2026-01-05"_s}.query().value_or(QString())),
                 u"&from=%1&to=%2"_s.arg(start + 60'000).arg(start + 86'399'999));
        QVERIFY(AuditFilter{.to = u"soon"_s}.query().error().detail.startsWith(u"To is \"soon\", expected"_s));
    }

    void affectedObjects_areListed()
    {
        const AuditEvent event{
            .actor = u"admin"_s,
            .action = u"POST /apis/folder.grafana.app/v1beta1/namespaces/default/folders"_s,
            .kind = u"folder"_s,
            .object = u"f"_s,
            .result = u"ok"_s,
            .objectName = u"Shop"_s,
            .affected = {{u"folder"_s, u"f"_s, u"Shop"_s, u"restored"_s}, {u"alert-rule"_s, u"r"_s, u"Errors"_s, u"restored"_s}},
            .affectedCount = 3};
        const auto facts = auditFacts(event);
        QCOMPARE(std::ranges::find(facts, u"Affected"_s, &std::pair<QString, Cell>::first)->second.text,
                 u"Restored: Shop (Folder)\nRestored: Errors (Alert rule)\n3 in total. The export lists them all."_s);
    }

    void message_fillsTheWordingOnce()
    {
        AuditEvent event{
            .actor = u"admin"_s, .action = u"DELETE /api/teams/17/members/2"_s, .kind = u"team"_s, .objectName = u"{new} %1"_s};
        QCOMPARE(auditMessage(event), u"admin: DELETE /api/teams/17/members/2 (the team {new} %1)"_s); // without a wording
        event.wording = AuditWording{u"{actor} changed {object} from {old} to {new}"_s, u"name"_s, {}, u"ops"_s};
        QCOMPARE(auditMessage(event), u"admin changed the team {new} %1 from none to ops"_s);
    }

    void changeRows_listDifferencesAsText()
    {
        KeyedModel model(changeColumns());
        const QAbstractItemModelTester tester(&model);
        model.setRows(changeRows({.before = RawJson{R"({"panels":[{"id":1,"title":"a"}]})"},
                                  .after = RawJson{R"({"panels":[{"id":1,"title":"<b>b"}],"tags":[]})"}}));

        QCOMPARE(model.rowCount(), 2);
        QCOMPARE(model.index(0, 0).data().toString(), u"panels[0].title"_s);
        QCOMPARE(model.index(1, 1).data().toString(), u"–"_s);
        QVERIFY(model.index(0, 2).data(Qt::ToolTipRole).toString().contains(u"&lt;b&gt;b"_s));
    }
};

QTEST_GUILESS_MAIN(tst_AuditTrail)
#include "tst_audittrail.moc"
