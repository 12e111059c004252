#include "client/profilestore.h"

#include "client/fileio.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::Literals::StringLiterals;
using namespace mdash;
using namespace mdash::console;

class tst_ProfileStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void put_keepsWhatAnotherConsoleWrote()
    {
        const QTemporaryDir folder;
        ProfileStore one(folder.path()), other(folder.path());
        const auto first = one.put({.name = u"eu"_s, .colour = u"blue"_s, .nodes = {u"https://ana:hush@a.test/"_s, u"b.test:3000"_s}});
        QVERIFY(first && other.put({.name = u"us"_s, .nodes = {u"c.test"_s}}));

        const ProfileStore later(folder.path());
        QCOMPARE(later.all().size(), 2U);
        QVERIFY(later.named(u"eu"_s) == first);
        QCOMPARE(first->nodes, (QStringList{u"https://a.test"_s, u"https://b.test:3000"_s}));
        QCOMPARE(later.named(u"x"_s).error().detail, u"The profile \"x\" does not exist. Expected one of eu, us."_s);
    }

    void put_reportsInvalidFields()
    {
        const QTemporaryDir folder;
        ProfileStore store(folder.path());
        QVERIFY(store.put({.name = u"eu"_s, .nodes = {u"a.test"_s}}));
        const std::pair<Profile, QString> wrong[] = {
            {{.nodes = {u"a.test"_s}}, u"The name is \"\""_s},
            {{.name = u"eu"_s, .nodes = {u"a.test"_s}}, u"already exists"_s},
            {{.name = u"x"_s}, u"Enter at least one node URL"_s},
            {{.name = u"x"_s, .nodes = {u"https://a.test"_s, u"http://b.test"_s}}, u"mix http and https"_s}};
        for (const auto &[profile, message] : wrong) {
            const auto stored = store.put(profile);
            QVERIFY2(!stored && stored.error().detail.contains(message), qPrintable(message));
        }
    }

    void toOpenAtStart_isNeverProduction()
    {
        const QTemporaryDir folder;
        ProfileStore store(folder.path());
        auto profile = store.put({.name = u"eu"_s, .nodes = {u"a.test"_s}});
        QVERIFY(profile && store.recordOpened(profile->id));
        QVERIFY(ProfileStore(folder.path()).toOpenAtStart());

        profile->environment = Environment::Production;
        QVERIFY(store.put(*profile));
        QVERIFY(!ProfileStore(folder.path()).toOpenAtStart());
    }

    void acceptedCertificatesBecomeProfiles()
    {
        const QTemporaryDir folder;
        QVERIFY(writeAtomically(folder.filePath(u"certificates.json"_s), R"({"a.test:3000":"AB:CD","b.test:443":"EF:01"})"));
        const ProfileStore store(folder.path());

        QCOMPARE(store.all().size(), 2U);
        QVERIFY(store.having(QUrl(u"https://a.test:3000"_s)) && store.having(QUrl(u"https://b.test"_s)));
    }

    void aDamagedFileIsReportedAndNotReplaced()
    {
        const QTemporaryDir folder;
        const QString file = folder.filePath(u"profiles.json"_s);
        QVERIFY(writeAtomically(file, R"({"profiles":[{"name":"eu","nodes":["a.test"],"environment":"prod"}]})"));
        ProfileStore store(folder.path());

        QVERIFY2(store.problem().contains(u"profiles[0].environment"_s), qPrintable(store.problem()));
        QVERIFY(!store.put({.name = u"us"_s, .nodes = {u"c.test"_s}}));
        QVERIFY(readSmallFile(file).value_or(QByteArray()).contains("\"prod\""));
    }

    void import_replacesNothing_andCannotAccessStoredSecrets()
    {
        const QTemporaryDir here, there;
        ProfileStore mine(here.path()), yours(there.path());
        const auto kept = mine.put({.name = u"eu"_s, .environment = Environment::Production, .nodes = {u"a.test"_s}, .keepsSecret = true});
        QVERIFY(kept && mine.put({.name = u"us"_s, .nodes = {u"b.test"_s}}) && yours.put({.name = u"us"_s, .nodes = {u"c.test"_s}}));
        const QString file = here.filePath(u"out.json"_s);
        QVERIFY(mine.exportTo(file));
        QVERIFY(!readSmallFile(file).value_or(QByteArray()).contains(kept->id.toUtf8()));

        const auto imported = yours.importFrom(here.filePath(u"profiles.json"_s));

        QVERIFY(imported && imported->added == QStringList{u"eu"_s} && imported->skipped == QStringList{u"us"_s});
        const Profile taken = yours.named(u"eu"_s).value_or(Profile());
        QVERIFY(taken.environment == Environment::Production && taken.id != kept->id && !taken.keepsSecret);
        QVERIFY(yours.having(QUrl(u"http://c.test"_s)) && yours.importFrom(file));
    }

    void import_rejectsAHugeFile()
    {
        const QTemporaryDir folder;
        QFile huge(folder.filePath(u"huge.json"_s));
        QVERIFY(huge.open(QIODevice::WriteOnly) && huge.resize(50 << 20));

        QCOMPARE(ProfileStore(folder.path()).importFrom(huge.fileName()).error().code, ErrorCode::TooLarge);
    }
};

QTEST_GUILESS_MAIN(tst_ProfileStore)
#include "tst_profilestore.moc"
