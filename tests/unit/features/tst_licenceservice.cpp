#include "features/operations/licence/licenceservice.h"
#include "features/operations/licence/licenceusagestore.h"
#include "support/testclock.h"
#include "support/testdatabase.h"

#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

namespace {

const SigningKey issuerKey = SigningKey::create();
const std::vector<VerifyingKey> issuers{issuerKey.verifyingKey()};
const QString rootUrl = u"https://metrics.example.org/"_s;
constexpr qint64 dayMs = 86'400; // s

/// One node, with its own connection to the shared database.
struct LicensedNode
{
    explicit LicensedNode(Database &database, const QString &url = rootUrl) : store(database), licences(store, cache, url, issuers) {}
    LicenceStore store;
    TestClock clock;
    LicenceCache cache{clock};
    LicenceService licences;

    QString customer()
    {
        clock.advance(std::chrono::seconds(1));
        const auto status = licences.current();
        return status && status->isValid() ? status->licence->customer : QString();
    }
};

/// Valid from an hour before @p issuedAt, for 30 days.
QString token(const QString &customer, qint64 issuedAt, const QString &url = rootUrl)
{
    return QString::fromStdString(writeLicence({customer, customer, url, issuedAt, issuedAt - 3'600, issuedAt + 30 * dayMs}, issuerKey));
}

} // namespace

class tst_LicenceService : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void install_appliesToAllNodes()
    {
        TEST_DATABASE(database);
        const auto elsewhere = database.connect();
        LicensedNode one(database), other(*elsewhere);
        QCOMPARE(other.customer(), QString());
        QVERIFY(!other.licences.current()->licence);
        const qint64 now = one.store.find()->now / 1'000;
        const auto installed = one.licences.install(token(u"A"_s, now) + u"\n"_s, u"admin"_s);
        QVERIFY2(installed, installed ? "" : qPrintable(installed.error().detail));
        QCOMPARE(installed->installedBy, u"admin"_s);
        QCOMPARE(one.customer(), u"A"_s);
        QCOMPARE(other.customer(), u"A"_s);
        QVERIFY(one.licences.remove(u"https://METRICS.example.org"_s, u"admin"_s));
        QCOMPARE(other.customer(), QString());
        QCOMPARE(other.licences.current()->version, 2);
    }

    void install_ofAnInvalidLicence_keepsTheCurrentOne()
    {
        TEST_DATABASE(database);
        LicensedNode node(database);
        const qint64 now = node.store.find()->now / 1'000;
        QVERIFY(node.licences.install(token(u"held"_s, now), {}));
        const auto rejection = [&](const QString &text) { return node.licences.install(text, {}).error(); };
        QVERIFY(rejection(token(u"B"_s, now + 1, u"https://example.org/"_s)).detail.contains("is for https://example.org/"_L1));
        QVERIFY(rejection(token(u"B"_s, now - 31 * dayMs)).detail.startsWith("The licence expired on"_L1));
        QVERIFY(rejection(token(u"B"_s, now + 1).chopped(1)).detail.contains("is incomplete"_L1));
        const auto older = rejection(token(u"B"_s, now - 1));
        QCOMPARE(older.code, ErrorCode::Conflict);
        QCOMPARE(node.customer(), u"held"_s);
        QCOMPARE(node.licences.current()->version, 1);
    }

    void install_inAdvance_takesOverWhenTheCurrentOneHasEnded()
    {
        TEST_DATABASE(database);
        LicensedNode node(database);
        const qint64 now = node.store.find()->now / 1'000;
        QVERIFY(node.licences.install(token(u"held"_s, now), {})->expiresSoon());
        QVERIFY(node.licences.install(token(u"after a gap"_s, now + 31 * dayMs), {})->expiresSoon());
        QVERIFY(!node.licences.install(token(u"next"_s, now + 30 * dayMs), u"ana"_s)->expiresSoon());
        QCOMPARE(node.customer(), u"held"_s);

        QVERIFY(database->execute(u"UPDATE licence SET token = ?, next_token = ?"_s,
                                  {token(u"held"_s, now - 31 * dayMs), token(u"next"_s, now - dayMs)})); // as 31 days later
        QCOMPARE(node.customer(), u"next"_s);
        QCOMPARE(node.store.find()->installedBy, u"ana"_s);
        QVERIFY(!node.licences.fresh()->next);
    }

    void offer_neverRestoresARemovedNextLicence()
    {
        TEST_DATABASE(database);
        LicensedNode node(database);
        const QString next = token(u"next"_s, node.store.find()->now / 1'000 + dayMs);
        QVERIFY(node.licences.installIfNewer(next, u"node-1"_s));
        QVERIFY(node.licences.fresh()->next);
        QCOMPARE(node.customer(), QString());
        QVERIFY(node.licences.remove(rootUrl, u"admin"_s));
        QVERIFY(node.licences.installIfNewer(next, u"node-1"_s));
        QVERIFY(!node.licences.fresh()->next);
    }

    void offer_neverRestoresAReplacedLicence()
    {
        TEST_DATABASE(database);
        LicensedNode node(database);
        const qint64 now = node.store.find()->now / 1'000;
        const QString ofFile = token(u"file"_s, now - 100), uploaded = token(u"uploaded"_s, now);
        QVERIFY(*node.licences.installIfNewer(ofFile, u"node-1"_s));
        QVERIFY(*node.licences.installIfNewer(ofFile, u"node-2"_s));
        QCOMPARE(node.licences.current()->version, 1);
        QVERIFY(node.licences.install(uploaded, u"admin"_s));
        QVERIFY(!*node.licences.installIfNewer(ofFile, u"node-1"_s));
        QCOMPARE(node.customer(), u"uploaded"_s);
        QVERIFY(node.licences.remove(rootUrl, u"admin"_s));
        QVERIFY(!*node.licences.installIfNewer(ofFile, u"node-1"_s));
        QVERIFY(!*node.licences.installIfNewer(uploaded, u"node-1"_s));
        QCOMPARE(node.customer(), QString());
        QVERIFY2(node.licences.install(ofFile, u"admin"_s), "by hand one may go back");
        QVERIFY(!node.licences.installIfNewer(u"nonsense"_s, {}));
        QCOMPARE(node.customer(), u"file"_s);
    }

    void remove_namesTheInstallation()
    {
        TEST_DATABASE(database);
        LicensedNode node(database);
        QCOMPARE(node.licences.remove(u"https://example.org/"_s, {}).error().code, ErrorCode::Unprocessable);
        QCOMPARE(node.licences.remove({}, {}).error().code, ErrorCode::Unprocessable);
        QCOMPARE(node.licences.remove(rootUrl, {}).error().code, ErrorCode::NotFound);
    }

    void clockThatGoesBack_doesNotExtendTheLicence()
    {
        TEST_DATABASE(database);
        LicensedNode node(database);
        const qint64 now = node.store.find()->now / 1'000;
        QVERIFY(node.licences.install(token(u"A"_s, now), {}));
        const auto showLater = [&](qint64 days) { // as if the clock had since been set back by that many days
            return database->execute(u"UPDATE licence SET latest_time = DBNOW + ?"_s, {days * dayMs * 1'000}).has_value();
        };
        QVERIFY(showLater(1) && node.customer() == "A"_L1);
        QVERIFY(node.licences.current()->warning.isEmpty());
        QVERIFY(showLater(31) && node.customer().isEmpty());
        QCOMPARE(node.licences.current()->state, LicenceState::Expired);
        QVERIFY(node.licences.current()->warning.contains("set back"_L1));
        QVERIFY2(node.licences.install(token(u"B"_s, now + 1), {}),
                 "a newer licence knows the time better than a clock that once was wrong");
        QCOMPARE(node.customer(), u"B"_s);
    }

    void renamedHost_getsOneGracePeriod()
    {
        TEST_DATABASE(database);
        const QString newUrl = u"https://new.example.org/"_s;
        LicensedNode old(database), renamed(database, newUrl), again(database, u"https://third.example.org/"_s);
        const qint64 now = old.store.find()->now / 1'000;
        const QString held = QString::fromStdString(writeLicence({u"a"_s, u"A"_s, rootUrl, now, now, now + 365 * dayMs}, issuerKey));
        const auto pass = [&](qint64 days) {
            return database->execute(u"UPDATE licence_rename SET renamed_at = renamed_at - ?"_s, {days * dayMs * 1'000}).has_value();
        };
        QVERIFY2(!renamed.licences.install(held, {}), "it has never held here");
        QVERIFY(old.licences.install(held, {}));
        QCOMPARE(renamed.licences.fresh()->daysLeft, 30);
        QVERIFY(pass(29));
        QCOMPARE(again.licences.fresh()->daysLeft, 1);
        QVERIFY(renamed.licences.remove(newUrl, {}));
        QCOMPARE(renamed.licences.install(held, {})->daysLeft, 1);
        QVERIFY(pass(1));
        QCOMPARE(renamed.licences.fresh()->state, LicenceState::OtherHost);
        QVERIFY(old.licences.remove(rootUrl, {}));
        QVERIFY(!renamed.licences.install(held, {}));
        QCOMPARE(old.licences.install(held, {})->daysLeft, 365);
        QCOMPARE(renamed.licences.fresh()->state, LicenceState::OtherHost);
    }

    void renamedHost_gainsNoTimeFromAStoppedClock()
    {
        TEST_DATABASE(database);
        LicensedNode old(database), renamed(database, u"https://new.example.org/"_s);
        QVERIFY(old.licences.install(token(u"A"_s, old.store.find()->now / 1'000), {}));
        QCOMPARE(renamed.customer(), u"A"_s);
        QVERIFY(database->execute(u"UPDATE licence SET latest_time = DBNOW + ?"_s, {2 * dayMs * 1'000}));
        QCOMPARE(renamed.customer(), QString());
        QCOMPARE(old.customer(), u"A"_s);
    }

    void usage_isKeptFor400Days()
    {
        TEST_DATABASE(database);
        LicenceUsageStore usage(database);
        const qint64 today = usage.today()->day / (dayMs * 1'000);
        for (const qint64 age : {2, 402})
            QVERIFY(database->execute(u"INSERT INTO licence_usage (day_no, active_users) VALUES (?, ?)"_s, {today - age, age}));
        QVERIFY(usage.record() && usage.record());
        const auto days = usage.days().value_or(std::vector<LicenceUsageDay>());
        QCOMPARE(days.size(), 2U);
        QCOMPARE(days.at(0).activeUsers, 2);
    }

    void current_queriesTheDatabaseOnceASecond()
    {
        TEST_DATABASE(database);
        LicensedNode node(database);
        const qint64 before = database->statementCount();
        for (int i = 0; i < 100; ++i)
            QVERIFY(node.licences.current());
        QCOMPARE(database->statementCount() - before, 1);
    }
};

QTEST_GUILESS_MAIN(tst_LicenceService)
#include "tst_licenceservice.moc"
