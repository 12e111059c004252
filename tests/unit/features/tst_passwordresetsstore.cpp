#include "features/identity/passwordresets/passwordresetsstore.h"
#include "identityfixture.h"
#include "support/testdatabase.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_PasswordResetsStore : public QObject
{
    Q_OBJECT

    const QString m_code = u"a"_s.repeated(64), m_other = u"b"_s.repeated(64);

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void use_setsThePasswordOnceAndEndsWhatWasBefore()
    {
        TEST_DATABASE(database);
        IdentityFixture fixture(database);
        PasswordResetsStore resets(database);
        const UserId ada = fixture.addUser(u"ada"_s);
        QVERIFY(database->execute(u"INSERT INTO user_session (sid_hash, user_id, n, created_at, rotated_at, seen_at, client_ip, user_agent)"
                                  " VALUES (?, ?, 1, DBNOW, DBNOW, DBNOW, '', '')"_s,
                                  {m_code, ada}));
        QVERIFY(resets.insert(ada, m_other) && resets.insert(ada, m_code));
        QVERIFY(!*resets.find(m_other)); // replaced
        QCOMPARE(*resets.find(m_code), ada);

        QVERIFY(*resets.use(m_code, u"new hash"_s));

        QCOMPARE(*UsersStore(database).passwordHashOf(ada), u"new hash"_s);
        QCOMPARE(fixture.number(u"SELECT COUNT(*) FROM user_session WHERE revoked_at IS NULL"_s), 0);
        QVERIFY(!*resets.use(m_code, u"x"_s));
        QVERIFY(!*resets.use(m_other, u"x"_s));
        QCOMPARE(*UsersStore(database).passwordHashOf(ada), u"new hash"_s);
    }

    void use_refusesWhatDoesNotServeAnyMore_data()
    {
        QTest::addColumn<QString>("change");
        QTest::newRow("after 20 minutes") << u"UPDATE password_reset SET created_at = created_at - 1200000"_s;
        QTest::newRow("disabled") << u"UPDATE user_account SET is_disabled = 1"_s;
        QTest::newRow("unknown") << u"DELETE FROM password_reset"_s;
    }
    void use_refusesWhatDoesNotServeAnyMore()
    {
        QFETCH(QString, change);
        TEST_DATABASE(database);
        IdentityFixture fixture(database);
        PasswordResetsStore resets(database);
        const UserId ada = fixture.addUser(u"ada"_s);
        QVERIFY(resets.insert(ada, m_code));
        QVERIFY(database->execute(change));
        QVERIFY(!*resets.find(m_code));
        QVERIFY(!*resets.use(m_code, u"x"_s));
        QCOMPARE(*UsersStore(database).passwordHashOf(ada), u"-"_s);
    }

    void aChangedPassword_endsTheCodes()
    {
        TEST_DATABASE(database);
        IdentityFixture fixture(database);
        PasswordResetsStore resets(database);
        const UserId ada = fixture.addUser(u"ada"_s), bob = fixture.addUser(u"bob"_s);
        QVERIFY(resets.insert(ada, m_code) && resets.insert(bob, m_other));
        QVERIFY(*UsersStore(database).setPassword(ada, u"new"_s, SessionId{}));
        QVERIFY(!*resets.find(m_code));
        QVERIFY(*resets.find(m_other));
    }
};

QTEST_GUILESS_MAIN(tst_PasswordResetsStore)
#include "tst_passwordresetsstore.moc"
