#include "features/identity/sessions/signincodesstore.h"
#include "identityfixture.h"
#include "support/testdatabase.h"

using namespace Qt::Literals::StringLiterals;
using namespace mdash;

class tst_SignInCodesStore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data() { TestDatabase::addRows(); }

    void use_signsAUserInOnce()
    {
        TEST_DATABASE(database);
        IdentityFixture fixture(database);
        const UserId ada = fixture.addUser(u"ada"_s);
        const auto elsewhere = database.connect();
        SignInCodesStore here(database), there(*elsewhere);
        const auto code = here.create(ada), another = here.create(ada);
        QVERIFY(code && another);
        QCOMPARE((*there.use(*code))->login, u"ada"_s);
        QVERIFY(!*here.use(*code));
        QCOMPARE((*here.use(*another))->userId, ada);
        QVERIFY(!*here.use(Secret("a guess"_ba)));
    }

    void use_rejectsExpiredCodesAndDisabledUsers()
    {
        TEST_DATABASE(database);
        IdentityFixture fixture(database);
        const UserId ada = fixture.addUser(u"ada"_s);
        SignInCodesStore codes(database);
        const Secret old = *codes.create(ada);
        QVERIFY(database->execute(u"UPDATE sign_in_code SET created_at = created_at - 90000"_s));
        QVERIFY(!*codes.use(old));
        const Secret fresh = *codes.create(ada);
        QCOMPARE(fixture.number(u"SELECT COUNT(*) FROM sign_in_code"_s), 1);
        QVERIFY(database->execute(u"UPDATE user_account SET is_disabled = 1"_s));
        QVERIFY(!*codes.use(fresh));
    }

    void create_storesNoCode()
    {
        TEST_DATABASE(database);
        IdentityFixture fixture(database);
        const Secret code = *SignInCodesStore(database).create(fixture.addUser(u"ada"_s));
        const QString stored =
            *database->selectOne(u"SELECT code_hash FROM sign_in_code"_s, {}, [](const Row &row) { return row.text(0); }).value();
        QCOMPARE(stored.size(), 64);
        QVERIFY(!stored.contains(QString::fromLatin1(code.reveal())));
    }
};

QTEST_GUILESS_MAIN(tst_SignInCodesStore)
#include "tst_signincodesstore.moc"
