#include "alertrules.h"
#include "evaluatingnode.h"
#include "features/alerting/evaluation/ownprogress.h"
#include "features/alerting/rules/alertrulesstore.h"

using namespace mdash;
using namespace std::chrono_literals;

namespace {

/// A node with the rules "r0", "r1" and so on, whose results the test supplies.
struct StoringNode : EvaluatingNode
{
    StoringNode(TestDatabase &testDatabase, int rules, std::chrono::seconds interval = 10s)
        : EvaluatingNode(testDatabase, u"a"_s), database(testDatabase)
    {
        run(u"INSERT INTO org (name, address1, address2, city, zip_code, state, country, created_at, updated_at)"
            " VALUES ('Main', '', '', '', '', '', '', 0, 0)"_s);
        AlertRule rule = loadRule();
        rule.interval = interval;
        for (int number = 0; number < rules; ++number) {
            rule.uid = u"r%1"_s.arg(number);
            rule.title = u"Rule %1"_s.arg(number);
            QVERIFY(AlertRulesStore(database).insert(rule, 1, u"me"_s));
        }
        keep();
    }

    void run(const QString &sql) { QVERIFY2(database.run(sql), qPrintable(database.lastDriverText())); }
    /// Makes the database refuse the rows of alert_rule_state that meet @p condition, unless they show an error.
    void refuse(const QString &condition)
    {
        run(u"CREATE TABLE refusing (n INT)"_s);
        run(u"INSERT INTO refusing VALUES (1)"_s);
        const QString refuses = u"(%1) AND NEW.health = 'ok' AND EXISTS (SELECT 1 FROM refusing)"_s.arg(condition);
        const QString check = u"BEGIN IF %1 THEN %2; END IF; %3 END"_s;
        const DatabaseKind kind = TestDatabase::presentKind();
        if (kind == DatabaseKind::Postgres) {
            run(u"CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ %1 $$"_s.arg(
                check.arg(refuses, u"RAISE 'no'"_s, u"RETURN NEW;"_s)));
        }
        run(u"CREATE TRIGGER refuse BEFORE INSERT ON alert_rule_state FOR EACH ROW "_s +
            (kind == DatabaseKind::Postgres ? u"EXECUTE FUNCTION refuse()"_s
             : kind == DatabaseKind::Mysql  ? check.arg(refuses, u"SIGNAL SQLSTATE '45000'"_s, QString())
                                            : u"WHEN %1 BEGIN SELECT json('no'); END"_s.arg(refuses))); // RAISE means read-only
    }
    void accept() { run(u"DELETE FROM refusing"_s); }

    void evaluate(bool fires)
    {
        clock.advance(1s);
        for (const auto &rule : *ruleRegistry.rules()) {
            const std::vector<std::string> hosts{"a"};
            rule->add(rule->rule(), fires ? found(*rule->rule(), *time.now(), hosts) : found(*rule->rule(), *time.now(), {}, hosts));
            scheduler.schedulePersist(rule);
        }
        store();
    }
    /// Lets time pass without an evaluation. It retries in place of the coordinator, which would reset the time.
    void wait(Millis duration)
    {
        for (; duration > 0s; duration -= 1s) {
            clock.advance(1s);
            shared.work->observe(1s);
            for (const auto &rule : *ruleRegistry.rules()) {
                if (rule->takePutOff())
                    scheduler.schedulePersist(rule);
            }
            store();
        }
    }

    [[nodiscard]] QString uidsOf(const QString &from) const
    {
        const auto uids =
            *database.select(u"SELECT rule_uid FROM %1 ORDER BY 1"_s.arg(from), {}, [](const Row &row) { return row.text(0); });
        return QStringList(uids.begin(), uids.end()).join(u' ');
    }
    [[nodiscard]] QString firing() const { return uidsOf(u"alert_instance WHERE state = 'Alerting'"_s); }
    [[nodiscard]] QString failed() const { return uidsOf(u"alert_rule_state WHERE health = 'error'"_s); }
    [[nodiscard]] QString warning() const
    {
        OwnFindings warnings;
        warnOfUnstoredRules(evaluationReportOf(*ruleRegistry.rules(), *time.now()), warnings);
        return warnings.all().empty() ? QString() : QString(warnings.all().front().text).section(u": "_s, 1);
    }

    Database &database;
};

std::shared_ptr<TrackedRule> anyTrackedRule()
{
    return std::make_shared<TrackedRule>(std::make_shared<const PreparedRule>(loadRule()));
}

} // namespace

/// The order in which states are stored, and who is blamed if that fails.
class tst_StateWriter : public QObject
{
    Q_OBJECT

    using Change = TrackedRule::Change;

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void kindsOfChange_takeTurns()
    {
        StateQueue queue;
        std::map<std::shared_ptr<TrackedRule>, QString> names;
        for (const auto &[change, name, count] :
             {std::tuple(Change::Retry, 'r', 2), {Change::OwnRows, 'o', 300}, {Change::Groups, 'g', 6}}) {
            for (int i = 0; i < count; ++i) {
                const auto rule = names.emplace(anyTrackedRule(), QChar::fromLatin1(name)).first->first;
                queue.add(rule, change);
                queue.add(rule, change);
            }
        }
        QStringList batches;
        while (!queue.isEmpty()) {
            const auto batch = queue.take();
            batches.append(names.at(batch->at(0)) + QString::number(batch->size()));
        }
        QCOMPARE(batches.join(u' '), u"g1 g1 g1 g1 o256 r1 g1 g1 o44 r1"_s);
    }

    void retries_occupyOnlyOneConnection()
    {
        StateQueue queue;
        for (const Change change : {Change::Retry, Change::Retry})
            queue.add(anyTrackedRule(), change);
        auto first = queue.take();
        QVERIFY(first->size() == 1 && queue.take()->empty());
        queue.add(anyTrackedRule(), Change::Groups);
        QCOMPARE(queue.take()->size(), 1u);
        first.reset();
        QCOMPARE(queue.take()->size(), 1u);
    }

    void statesThatChangeNoGroup_areStoredInBatches()
    {
        TEST_DATABASE(database);
        StoringNode node(database, 64);
        const qint64 before = node.context.database->statementCount();
        node.evaluate(false);
        const qint64 statements = node.context.database->statementCount() - before;
        QVERIFY2(statements <= 8, qPrintable(QString::number(statements)));
        QCOMPARE(AlertStatesStore(database).all()->size(), 64u);
    }

    void lockedRow_blocksOnlyItsRule_andIsStoredWithoutAnotherEvaluation()
    {
        ONLY_ON(Postgres, Mysql); // SQLite has no row locks
        TEST_DATABASE(database);
        StoringNode node(database, 3, 1h);
        node.evaluate(false);
        {
            const auto other = database.connect();
            const auto locking = Transaction::begin(*other);
            QVERIFY(other->execute(u"UPDATE alert_rule_state SET version = version WHERE org_id = 1 AND rule_uid = 'r1'"_s));
            node.evaluate(true);
            QCOMPARE(node.firing(), u"r0 r2"_s);
            node.wait(WorkMonitor::patience - 1s);
            QCOMPARE(node.warning(), QString());
            node.wait(1s);
            QCOMPARE(node.warning(), u"Rule 1 [r1]: another transaction holds a lock."_s);
            QVERIFY(!node.shared.work->isFailing());
        }
        node.wait(10s);
        QCOMPARE(node.firing(), u"r0 r2"_s); // it backs off
        node.wait(20s);
        QCOMPARE(node.firing(), u"r0 r1 r2"_s);
        QCOMPARE(node.warning(), QString());
    }

    void refusedRow_blocksOnlyItsRule_andIsStoredWithoutAnotherEvaluation()
    {
        TEST_DATABASE(database);
        StoringNode node(database, 3, 1h);
        node.refuse(u"NEW.rule_uid LIKE 'r1%'"_s);
        node.evaluate(true);
        QCOMPARE(node.firing(), u"r0 r2"_s);
        QCOMPARE(node.failed(), u"r1"_s);
        QVERIFY2(node.warning().startsWith(u"Rule 1 [r1]: A database statement failed"), qPrintable(node.warning()));
        QVERIFY(!node.shared.work->isFailing());
        node.wait(TrackedRule::maxBackoff + 1s); // one more attempt fails
        node.accept();
        node.wait(TrackedRule::maxBackoff - 10s);
        QCOMPARE(node.firing(), u"r0 r2"_s);
        node.wait(10s);
        QCOMPARE(node.firing(), u"r0 r1 r2"_s);
        QCOMPARE(node.failed() + node.warning(), QString());
    }

    void refusedRow_doesNotFailItsBatch()
    {
        for (const QString &refused : {u"r0"_s, u"r1"_s}) {
            TEST_DATABASE(database);
            StoringNode node(database, 2);
            node.refuse(u"NEW.rule_uid LIKE '%1%'"_s.arg(refused));
            node.evaluate(false);
            QCOMPARE(node.uidsOf(u"alert_rule_state"_s), u"r0 r1"_s);
            QCOMPARE(node.failed(), refused);
            QVERIFY(!node.shared.work->isFailing());
        }
    }

    void failureForAllRules_blamesNone_andLastsUntilAStateCanBeStored()
    {
        TEST_DATABASE(database);
        StoringNode node(database, 3);
        node.refuse(u"1 = 1"_s);
        node.evaluate(true);
        node.wait(3s);
        QCOMPARE(node.shared.work->failure(WorkMonitor::Work::States).value().age, 3s);
        QCOMPARE(node.failed() + node.warning(), QString());
        node.accept();
        node.wait(1s);
        QVERIFY(!node.shared.work->isFailing());
        QCOMPARE(node.firing(), u"r0 r1 r2"_s);
        QCOMPARE(node.uidsOf(u"alert_transition"_s), u"r0 r1 r2"_s); // the trials have left nothing
    }
};

QTEST_GUILESS_MAIN(tst_StateWriter)
#include "tst_statewriter.moc"
