// The Database page against a node on SQLite. test_database.py provides a PostgreSQL database to migrate to.
#include "shell/uilanguage.h"
#include "windowkit.h"

using namespace mdash::console;

class tst_Database : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { prepareApplication(); }

    void theDatabaseIsCheckedAndMigrated()
    {
        const Started console({.name = u"one"_s, .nodes = {nodeUrl()}}, u"database"_s);
        QWidget &window = console.cluster->window();
        WAIT_TO_SEE(window, u"metrics-dashboard.db"_s);
        WAIT_TO_SEE(window, u"\nSQLite 3."_s);
        const QAbstractItemModelTester tester(part<RowsView>(window, u"Migrated tables"_s).model());
        enter(window, u"url"_s, u"<b>ftp</b>://x"_s);
        WAIT_TO_SEE(window, u"expected"_s);
        enter(window, u"url"_s, qEnvironmentVariable("MDASH_TARGET"));
        WAIT_TO_SEE(window, u"rows can be migrated to postgres://"_s);
        QVERIFY(!part<QLineEdit>(window, u"url"_s).text().contains(QUrl(qEnvironmentVariable("MDASH_TARGET")).password()));
        press(window, u"Migrate now…"_s);
        WAIT_TO_SEE(window, u"This cannot be undone"_s);
        saveScreenshots(window, u"database-question"_s);
        press(window, u"Cancel"_s);
        press(window, u"Migrate now…"_s);
        press(window, u"Migrate database"_s);
        WAIT_TO_SEE(window, u"Migrating to"_s);
        saveScreenshots(window, u"database-moving"_s);
        QTRY_VERIFY_WITH_TIMEOUT(visibleText(window).contains(u"\nPostgreSQL "_s), 90'000);
        WAIT_TO_SEE(window, u"secret_key"_s);
        WAIT_TO_SEE(window, u"open; the server allows"_s);
        WAIT_TO_SEE(window, u"user_account|"_s);
        saveScreenshots(window, u"database-moved"_s);
    }

    void aServerErrorIsShownInTheUsersLanguage()
    {
        const UiLanguage language(qEnvironmentVariable("MDASH_LANGUAGE"));
        const Started console({.name = u"one"_s, .nodes = {nodeUrl()}}, u"database"_s);
        QWidget &window = console.cluster->window();
        WAIT_TO_SEE(window, u"metrics-dashboard.db"_s);
        enter(window, u"url"_s, u"postgres://127.0.0.1/x?text=1"_s);
        WAIT_TO_SEE(window, qEnvironmentVariable("MDASH_REFUSAL"));
        saveScreenshots(window, u"refusal-"_s + qEnvironmentVariable("MDASH_LANGUAGE"));
    }
};

QTEST_MAIN(tst_Database)
#include "tst_database.moc"
