#include "features/alerting/routing/notificationconfig.h"

#include "base/regex.h"
#include "features/alerting/routing/matchertext.h"
#include "features/alerting/routing/routingproblems.h"
#include "features/alerting/routing/suppression.h"
#include "support/sourcepath.h"

#include <QFile>
#include <QTest>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

using enum LabelMatcher::Operator;

NotificationRoute route(const QString &receiver, std::vector<LabelMatcher> matchers, std::vector<NotificationRoute> routes = {})
{
    NotificationRoute created;
    created.receiver = receiver;
    created.matchers = std::move(matchers);
    created.groupBy = {"alertname"};
    created.routes = std::move(routes);
    return created;
}

NotificationConfig configOf(NotificationRoute root)
{
    nameRoutes(root);
    return {.orgId = OrgId{1}, .version = 1, .contactPoints = {}, .root = std::move(root)};
}

QStringList receiversOf(const NotificationConfig &config, const Labels &labels)
{
    QStringList names;
    for (const AlertGroupKey &group : groupsOf(config, labels))
        names.append(group.route->receiver);
    return names;
}

} // namespace

class tst_NotificationConfig : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void matches_data()
    {
        QTest::addColumn<int>("op");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<bool>("onCritical");
        QTest::addColumn<bool>("onAbsent");
        const auto row = [](const char *name, LabelMatcher::Operator op, const char *value, bool onCritical, bool onAbsent) {
            QTest::newRow(name) << static_cast<int>(op) << QByteArray(value) << onCritical << onAbsent;
        };
        row("equal", Equal, "critical", true, false);
        row("equal to nothing: absent", Equal, "", false, true);
        row("not equal", NotEqual, "critical", false, true);
        row("a regular expression is for the whole label", Matches, "crit", false, false);
        row("both branches are anchored", Matches, "crit|ical", false, false);
        row("branch", Matches, "warning|critical", true, false);
        row("anything, also nothing", Matches, ".*", true, true);
        row("something", Matches, ".+", true, false);
        row("none of", MatchesNot, "warning|info", true, true);
        row("not this", MatchesNot, "crit.*", false, true);
        row("what is no regular expression matches nothing", Matches, "crit(", false, false);
        row("and does not match by being negated", MatchesNot, "crit(", false, false);
    }
    void matches()
    {
        QFETCH(const int, op);
        QFETCH(const QByteArray, value);
        const LabelMatcher matcher{"severity", static_cast<LabelMatcher::Operator>(op), value.toStdString()};
        QTEST(mdash::matches(matcher, {{"severity", "critical"}}), "onCritical");
        QTEST(mdash::matches(matcher, {{"other", "critical"}}), "onAbsent");
    }

    void aMatcherThatFails_isReportedAndLosesNoAlert()
    {
        for (const char *pattern : {"(?!b)(a+)+", "unreadable("}) {
            const std::vector<LabelMatcher> matchers{{"alertname", MatchesNot, pattern}};
            const AlertInstance instance{.labels = {{"alertname", std::string(40, 'a') + '!'}}};
            const NotificationConfig config = configOf(route(u"default"_s, {}, {route(u"team"_s, matchers)}));
            QCOMPARE(groupsOf(config, instance.labels).size(), 2u);
            QVERIFY(!Silence{.matchers = matchers}.covers(instance));
            const std::vector<InhibitRule> rules{{.target = matchers}};
            const std::vector<Labels> firing{{{"alertname", "other"}}};
            QVERIFY(Inhibitors(rules, firing).of(instance).empty());
            QVERIFY2(recentRoutingProblem().contains(u"matcher for \"alertname\""_s), qPrintable(recentRoutingProblem()));
        }
        QVERIFY(!Silence{.id = u"torn"_s}.covers({}));
        QVERIFY(recentRoutingProblem().contains(u"torn"_s));
    }

    void theRuleUid_isALabelOnlyWhereItIsNamed()
    {
        NotificationRoute ofRule = route(u"pager"_s, {{ruleUidLabel, Equal, "core"}});
        ofRule.groupBy = {ruleUidLabel};
        NotificationRoute root = route(u"default"_s, {}, {ofRule});
        root.groupBy = {"..."};
        const NotificationConfig config = configOf(root);
        const Labels labels{{"alertname", "Down"}};
        QCOMPARE(groupsOf(config, labels, "core").front().labels, (Labels{{ruleUidLabel, "core"}}));
        QCOMPARE(groupsOf(config, labels, "other").front().groupId, groupsOf(config, labels).front().groupId);

        const std::vector<InhibitRule> rules{{.source = {{ruleUidLabel, Equal, "core"}}, .target = {{ruleUidLabel, Equal, "edge"}}}};
        const std::vector<Labels> firing{withRuleUid(labels, u"core"_s)};
        QCOMPARE(Inhibitors(rules, firing).of({.ruleUid = u"edge"_s, .labels = labels}).size(), 1u);
        QVERIFY(Inhibitors(rules, firing).of({.ruleUid = u"other"_s, .labels = labels}).empty());
    }

    void pcreSpelling_isReadAndStillIdentifiesARoute()
    {
        const std::string spelt = R"((?#re2:W1x3LS5dKw==)[\w\-.]+)"; // as 0.5.0 stores it
        const LabelMatcher matcher = createMatcher("a", Matches, spelt);
        QCOMPARE(matcher.value, R"([\w-.]+)");
        QCOMPARE(identityOfValue(matcher), spelt);
        QCOMPARE(identityOfValue({"a", Matches, "db|web"}), "db|web");
    }

    void parseMatchers_passesTheSharedVectors()
    {
        QFile file(sourcePath(u"tests/vectors/matchers.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto document = JsonDocument::parse(file.readAll().toStdString());
        for (const JsonValue &row : document->root().elements()) {
            const auto parsed = parseMatchers(row["text"].string());
            std::vector<LabelMatcher> expected;
            for (const JsonValue &triple : row["matchers"].elements()) {
                const auto parts = triple.elements();
                expected.push_back({std::string(parts[0].string()), *matcherOperatorOf(parts[1].string()), std::string(parts[2].string())});
            }
            QVERIFY2(parsed ? row["matchers"].isArray() && *parsed == expected : row["matchers"].isNull(), row.json().c_str());
        }
        QVERIFY(!parseMatchers("a=~(") && parseMatchers("a=~(", ReadFrom::Storage));
    }

    void readMatchers_readsTheOutputOfMatchersJson()
    {
        const std::vector<LabelMatcher> matchers{{"a", Equal, "1"}, {"b", NotEqual, ""}, {"c", Matches, "x|y"}, {"d", MatchesNot, "\"z"}};
        const auto document = JsonDocument::parse(matchersJson(matchers));
        QCOMPARE(*readMatchers(document->root()), matchers);
        QVERIFY(!readMatchers(JsonDocument::parse("[{\"name\":\"a\",\"value\":\"(\",\"isRegex\":true}]")->root()));
        QVERIFY(!readMatchers(JsonDocument::parse("[{\"value\":\"a\"}]")->root()));
        QCOMPARE(readMatchers(JsonDocument::parse("[{\"name\":\"a\",\"value\":\"(\"}]")->root())->front().op, Equal);
    }

    void groupsOf_usesTheDeepestMatchingRoute()
    {
        const NotificationConfig config =
            configOf(route(u"default"_s, {},
                           {
                               route(u"database"_s, {{"team", Equal, "db"}}, {route(u"pager"_s, {{"severity", Equal, "critical"}})}),
                               route(u"never reached"_s, {{"team", Equal, "db"}}),
                           }));
        QCOMPARE(receiversOf(config, {}), QStringList{u"default"_s});
        QCOMPARE(receiversOf(config, {{"team", "db"}}), QStringList{u"database"_s});
        QCOMPARE(receiversOf(config, {{"team", "db"}, {"severity", "critical"}}), QStringList{u"pager"_s});
        QCOMPARE(receiversOf(config, {{"severity", "critical"}}), QStringList{u"default"_s});
    }

    void groupsOf_honoursContinue()
    {
        NotificationRoute log = route(u"log"_s, {});
        log.continues = true;
        const NotificationConfig config = configOf(route(u"default"_s, {}, {log, route(u"database"_s, {{"team", Equal, "db"}})}));
        QCOMPARE(receiversOf(config, {{"team", "db"}}), (QStringList{u"log"_s, u"database"_s}));
        QCOMPARE(receiversOf(config, {{"team", "web"}}), QStringList{u"log"_s});
    }

    void groupsOf_groupsByTheLabelsThatArePresent()
    {
        NotificationRoute root = route(u"default"_s, {});
        root.groupBy = {"alertname", "region"};
        const NotificationConfig config = configOf(root);
        const auto idOf = [&](const Labels &labels) { return groupsOf(config, labels).front().groupId; };
        QCOMPARE(groupsOf(config, {{"alertname", "Down"}, {"host", "a"}}).front().labels, (Labels{{"alertname", "Down"}}));
        QCOMPARE(idOf({{"alertname", "Down"}, {"host", "a"}}), idOf({{"alertname", "Down"}, {"host", "b"}}));
        QVERIFY(idOf({{"alertname", "Down"}}) != idOf({{"alertname", "Down"}, {"region", ""}}));
        QCOMPARE(idOf({}).size(), std::size_t(32));

        root.groupBy = {"..."};
        const Labels all{{"alertname", "Down"}, {"host", "a"}};
        QCOMPARE(groupsOf(configOf(root), all).front().labels, all);
    }

    void groupsOf_isTheSameOnEachNodeAndAfterEdits()
    {
        NotificationRoute first = route(u"a"_s, {{"team", Equal, "a"}, {"severity", Equal, "critical"}});
        const NotificationRoute second = route(u"b"_s, {{"team", Equal, "b"}});
        const Labels labels{{"team", "a"}, {"severity", "critical"}};
        const std::string id = groupsOf(configOf(route(u"default"_s, {}, {first, second})), labels).front().groupId;
        QCOMPARE(id, "8940b9aac38ca627dddf61ae2fec2ef3");

        std::ranges::reverse(first.matchers);
        first.receiver = u"other"_s;
        first.groupWait = Millis(1);
        QCOMPARE(groupsOf(configOf(route(u"new default"_s, {}, {second, first})), labels).front().groupId, id);
        first.matchers.pop_back();
        QVERIFY(groupsOf(configOf(route(u"default"_s, {}, {first, second})), labels).front().groupId != id);
    }

    void nameRoutes_distinguishesEqualSiblings()
    {
        const NotificationConfig config = configOf(route(u"default"_s, {}, {route(u"a"_s, {}), route(u"b"_s, {})}));
        QVERIFY(config.root.routes[0].uid != config.root.routes[1].uid);
        QVERIFY(config.root.uid != config.root.routes[0].uid);
    }
};

QTEST_APPLESS_MAIN(tst_NotificationConfig)
#include "tst_notificationconfig.moc"
