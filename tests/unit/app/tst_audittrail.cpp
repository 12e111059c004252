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

    void affectedObjects_areListedAndTellARestoreFromACreation()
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
        QCOMPARE(auditMessage(event), u"admin restored the folder Shop from the trash"_s);
        const auto facts = auditFacts(event);
        QCOMPARE(std::ranges::find(facts, u"Affected"_s, &std::pair<QString, Cell>::first)->second.text,
                 u"Restored: Shop (Folder)\nRestored: Errors (Alert rule)\n3 in total. The export lists them all."_s);
    }

    void message_namesActorActionAndTarget_data()
    {
        QTest::addColumn<QString>("event"); // result, kind, action, name, related name, before, after
        QTest::addColumn<QString>("sentence");
        const std::pair<const char *, const char *> cases[] = {
            {R"(ok|user|PATCH /api/orgs/1/users/17|night-shift|Main|[{"role":"Viewer"}]|[{"role":"Editor"}])",
             "admin changed the role of night-shift from Viewer to Editor"},
            {"ok|user|POST /api/admin/users/17/disable|night-shift", "admin disabled the user night-shift"},
            {"ok|user|DELETE /api/admin/users/17|100%2", "admin deleted the user 100%2"},
            {"ok|user|DELETE /api/org/users/17|night-shift|Main", "admin removed night-shift from the organisation Main"},
            {"ok|user|POST /api/admin/users|night-shift", "admin created the user night-shift"},
            {"ok|team|POST /api/teams/17/members|sre|night-shift", "admin added night-shift to the team sre"},
            {R"(ok|team|PUT /api/teams/17|sre|ops|{"name":"sre"}|{"name":"ops"})", "admin renamed the team sre to ops"},
            {R"(ok|team|PUT /api/teams/17|sre||{"email":""}|{"email":"a@example.com"})", "admin changed the team sre"},
            {"ok|node|POST /api/cluster/nodes/17/drain|node-1", "admin drained the node node-1"},
            {"ok|node|POST /api/cluster/nodes/17/resume|node-1", "admin resumed the node node-1"},
            {R"(ok|dashboard|POST /api/dashboards/db|Latency|||{"version":1})", "admin created the dashboard Latency"},
            {R"(ok|dashboard|POST /api/dashboards/db|Latency||{"version":1}|{"version":2})",
             "admin saved the dashboard Latency as version 2"},
            {"ok|folder|POST /api/trash/folders/3/restore|Ops", "admin restored the folder Ops from the trash"},
            {R"(ok|folder|POST /api/folders/17/move|Ops||{"parentUid":"a"}|{})", "admin moved the folder Ops to the top level"},
            {R"(ok|contact-point|POST /api/v1/provisioning/contact-points|Mail||[]|[{}])", "admin created the contact point Mail"},
            {"ok|alert-rule|POST /api/alerts/17/pause|Disk full", "admin changed the alert rule Disk full"},
            {"ok|team|DELETE /api/teams/17", "admin deleted the team 17"},
            {"failed|user|POST /api/admin/users/17/disable|night-shift", "admin tried to change the user night-shift"},
            {"unknown|team|DELETE /api/teams/17|sre", "admin tried to delete the team sre"},
            {"ok|session|sign in with ldap", "admin signed in with ldap"},
            {"failed|session|sign in with oauth_github", "admin tried to sign in with github"},
            {"ok|session|sign out with oauth_okta", "The provider okta ended a session of admin"},
            {"ok|user|sync with ldap|ann", "The user ann was synced with ldap"},
            {R"(ok|sso-settings|PUT /api/v1/sso-settings/okta|okta||{"name":"a"}|{"name":"b"})",
             "admin changed the sign-in settings of okta"},
            {"ok|sso-settings|DELETE /api/v1/sso-settings/okta|okta",
             "admin reverted the sign-in settings of okta to the configuration file"},
            {"ok|team|DELETE /api/teams/17/groups|sre", "admin removed an external group from the team sre"},
            {"failed|session|POST /login", "admin tried to sign in"}};
        for (const auto &[event, message] : cases)
            QTest::newRow(message) << QString::fromUtf8(event) << QString::fromUtf8(message);
    }
    void message_namesActorActionAndTarget()
    {
        QFETCH(const QString, event);
        const QStringList parts = event.split(u'|');
        const auto state = [&parts](int at) {
            return parts.value(at).isEmpty() ? std::nullopt : std::optional(RawJson{parts[at].toStdString()});
        };
        QTEST(auditMessage({.actor = u"admin"_s,
                            .action = parts[2],
                            .kind = parts[1],
                            .object = u"17"_s,
                            .result = parts[0],
                            .before = state(5),
                            .after = state(6),
                            .objectName = parts.value(3),
                            .relatedName = parts.value(4)}),
              "sentence");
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
