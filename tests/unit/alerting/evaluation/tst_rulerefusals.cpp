#include "alertrules.h"
#include "features/alerting/delivery/rulerefusals.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "support/testclock.h"
#include "support/testdatabase.h"

using namespace mdash;
using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

class tst_rulerefusals : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void refusal_endsWhenItsRulesAreDeletedOrOneIsSaved()
    {
        TEST_DATABASE(database);
        AlertRulesStore rules(database);
        AlertRule named = loadRule(), sharing = named, other = named;
        sharing.uid = sharing.title = u"sharing"_s;
        other.uid = other.title = u"other"_s;
        other.data[0].model = R"({"expr":"other"})";
        QVERIFY(rules.insert(named, 1, u"admin"_s) && rules.insert(sharing, 1, u"admin"_s));
        QVERIFY(database->execute(u"UPDATE alert_rule SET updated_at = 0"_s, {}));

        TestClock clock;
        KnownCrashes known(clock);
        const auto refuse = [&](const WorkLabel &work) {
            for (int i = 0; i < 2; ++i)
                known.add({Crash{.id = QString::number(known.revision()), .at = clock.now() - 1min, .work = work}});
        };
        const auto left = [&] { return RuleRefusals(known).liftOutdated(database) ? std::ssize(known.refusals()) : -1; };
        const PreparedRule stored(**rules.find(named.orgId, named.uid));
        WorkLabel query = *stored.workLabel;
        query.part = shortHashOf(stored.queries.at(0).key);
        refuse(*stored.workLabel);
        refuse(query);
        QVERIFY(rules.insert(other, 2, u"admin"_s));
        QCOMPARE(left(), 2);
        QVERIFY(rules.remove(named.orgId, {named.uid}, u"admin"_s));
        QCOMPARE(left(), 1);
        QVERIFY(rules.update(sharing, 3, u"admin"_s));
        QCOMPARE(left(), 0);
        refuse(query);
        QVERIFY(rules.remove(sharing.orgId, {sharing.uid}, u"admin"_s));
        QCOMPARE(left(), 0);
    }
};

QTEST_GUILESS_MAIN(tst_rulerefusals)
#include "tst_rulerefusals.moc"
