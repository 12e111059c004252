#include "base/json.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/routing/policyjson.h"
#include "platform/secrets/datakeysstore.h"
#include "support/testdatabase.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace std::chrono_literals;

namespace {

const OrgId org{7};

/// A node's store on @p database.
struct Node
{
    explicit Node(Database &database) : keysStore(database), store(database, box) {}

    SystemClock clock;
    KeyRing ring{Secret("a master secret of the installation"_ba), clock};
    DataKeysStore keysStore;
    SecretBox box{ring, keysStore};
    NotificationConfigStore store;
};

NotificationPolicy policyOf(const char *json)
{
    const auto document = JsonDocument::parse(json);
    const auto policy = readPolicy(document->root());
    if (!policy)
        qFatal("%s", qPrintable(policy.error().detail));
    return *policy;
}

} // namespace

class tst_NotificationConfigStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void withoutASavedConfiguration_theDefaultApplies()
    {
        TEST_DATABASE(database);
        Node one(database), other(database);
        QCOMPARE(*one.store.version(org), 0);
        const NotificationConfigPtr config = *one.store.find(org);
        QCOMPARE(config->version, 0);
        QCOMPARE(config->root.receiver, u"grafana-default-email"_s);
        QCOMPARE(config->root.groupBy, std::vector<std::string>({"grafana_folder", "alertname"}));
        const ContactPoint *point = config->find(config->root.receiver);
        QVERIFY(point);
        QCOMPARE(point->integrations.size(), 1u);
        QCOMPARE(point->integrations[0].type, std::string("email"));
        QVERIFY(!point->integrations[0].uid.isEmpty());
        QCOMPARE((*other.store.find(org))->contactPoints[0].integrations[0].uid, point->integrations[0].uid);
    }

    void aChange_isSeenByAnotherNode_withItsSecret()
    {
        TEST_DATABASE(database);
        const auto connection = database.connect();
        Node one(database), other(*connection);
        const auto encrypted = one.store.encrypt(org, u"hook-1"_s, "password", Secret("s3cret"_ba));
        QVERIFY(encrypted);
        QVERIFY(one.store.change(org, u"ada"_s, [&](NotificationDocument &document) -> Result<void> {
            StoredIntegration hook{u"hook-1"_s, "webhook", R"({"delivery":"at_most_once"})", {{"password", *encrypted}}, false, {}};
            document.contactPoints.push_back({u"hook"_s, {hook}});
            document.policies = policyOf(
                R"({"receiver":"hook","group_wait":"1s","routes":[{"object_matchers":[["team","=","db"]],"repeat_interval":"1h"}]})");
            return {};
        }));
        const NotificationConfigPtr config = *other.store.find(org);
        QCOMPARE(config->version, *other.store.version(org));
        QVERIFY(config->version > 0);
        const Integration &hook = config->find(u"hook"_s)->integrations[0];
        QCOMPARE(hook.secrets.at("password").reveal(), "s3cret"_ba);
        QVERIFY(!hook.sendResolved && !hook.isAtLeastOnce);
        const NotificationRoute &route = config->root.routes[0];
        QCOMPARE(std::tuple(route.receiver, route.groupWait, route.groupInterval, route.repeatInterval),
                 std::tuple(u"hook"_s, Millis(1s), Millis(5min), Millis(1h)));
        QVERIFY(!route.uid.empty() && route.uid != config->root.uid);
        const QString stored =
            database->selectOne(u"SELECT config FROM alert_config WHERE org_id = 7"_s, {}, [](const Row &row) { return row.text(0); })
                ->value();
        QVERIFY(!stored.contains("s3cret"_L1));
        QVERIFY(!(*other.store.find(OrgId{8}))->find(u"hook"_s));
    }

    void unchangedOrFailedSave_createsNoVersion()
    {
        TEST_DATABASE(database);
        Node node(database);
        const auto rename = [](NotificationDocument &document) -> Result<void> {
            document.contactPoints[0].name = u"mail"_s;
            document.policies.receiver = u"mail"_s;
            return {};
        };
        QVERIFY(node.store.change(org, {}, rename));
        const qint64 version = *node.store.version(org);
        QVERIFY(node.store.change(org, {}, rename));
        QVERIFY(!node.store.change(org, {}, [](NotificationDocument &document) -> Result<void> {
            document.contactPoints.clear();
            return fail(ErrorCode::InvalidInput, u"no"_s);
        }));
        QCOMPARE(*node.store.version(org), version);
        QCOMPARE(node.store.document(org)->contactPoints.size(), 1u);
    }

    void versions_areKeptForThirtyDaysAfterBeingReplaced()
    {
        TEST_DATABASE(database);
        Node node(database);
        const auto rename = [&](const QString &name) {
            return node.store.change(org, {}, [&](NotificationDocument &document) -> Result<void> {
                document.contactPoints[0].name = name;
                return {};
            });
        };
        QVERIFY(rename(u"a"_s) && rename(u"b"_s));
        QVERIFY(database->execute(u"UPDATE alert_config SET updated_at = updated_at - 3000000000"_s)); // 34 days
        QVERIFY(rename(u"c"_s) && rename(u"d"_s));
        const auto kept = database->select(u"SELECT config FROM alert_config ORDER BY version"_s, {}, [](const Row &row) {
            return JsonDocument::parse(row.utf8(0))->root()["contactPoints"].elements()[0]["name"].text();
        });
        QCOMPARE(*kept, std::vector<QString>({u"b"_s, u"c"_s, u"d"_s})); // b was current until just now
    }

    void aDamagedDocument_isReplacedOnlyByAReset()
    {
        TEST_DATABASE(database);
        Node node(database);
        const auto unchanged = [](NotificationDocument &) { return Result<void>(); };
        QVERIFY(node.store.change(org, {}, [](NotificationDocument &document) -> Result<void> {
            document.contactPoints.push_back({u"kept"_s, {}});
            return {};
        }));
        QVERIFY(database->execute(u"UPDATE alert_config SET config = REPLACE(config, '\"group_by\"', '\"routes\"')"_s));
        QVERIFY(!node.store.document(org) && !node.store.change(org, {}, unchanged));
        QVERIFY(node.store.change(org, {}, unchanged, OnCorruption::Salvage));
        QVERIFY(node.store.document(org)->contactPoint(u"kept"_s));

        QVERIFY(database->execute(u"UPDATE alert_config SET config = 'torn'"_s));
        QVERIFY(node.store.change(org, {}, unchanged, OnCorruption::Salvage));
        QCOMPARE(node.store.document(org)->policies.receiver, defaultContactPoint);
    }

    void aDeepTree_isRejectedButReadIfAlreadyStored()
    {
        TEST_DATABASE(database);
        Node node(database);
        const auto withLevels = [](int levels) {
            NotificationDocument document = defaultNotifications();
            NotificationPolicy *maxDepth = &document.policies;
            for (int i = 1; i < levels; ++i)
                maxDepth = &maxDepth->routes.emplace_back(NotificationPolicy{.matchers = {{"a", LabelMatcher::Operator::Equal, "b"}}});
            return document;
        };
        const auto store = [&](int levels) {
            return node.store.change(org, {}, [&](NotificationDocument &document) -> Result<void> {
                document = withLevels(levels);
                return {};
            });
        };
        QVERIFY(store(55));
        QCOMPARE(store(63).error().code, ErrorCode::InvalidInput);
        QVERIFY(readNotifications(notificationsText(withLevels(64)), 1));
    }
};

QTEST_GUILESS_MAIN(tst_NotificationConfigStore)
#include "tst_notificationconfigstore.moc"
