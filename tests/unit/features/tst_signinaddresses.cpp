#include "features/identity/sessions/signinaddresses.h"

#include <QTest>

using namespace mdash;

class tst_SignInAddresses : public QObject
{
    Q_OBJECT

    static void note(SignInAddresses &signIns, int count, const std::string &address, bool isFromStrangeProxy)
    {
        for (int i = 0; i < count; ++i)
            signIns.note(address, isFromStrangeProxy);
    }

private Q_SLOTS:
    void proxy_isNamedWhenNearlyAllComeThroughIt()
    {
        SignInAddresses signIns;
        note(signIns, 4, "10.0.0.1", true);
        QVERIFY(signIns.strangeProxy().empty()); // too few to say
        note(signIns, 1, "10.0.0.1", true);
        QCOMPARE(signIns.strangeProxy(), std::string("10.0.0.1"));
    }

    void oneClientOfManyWithAProxyOfHisOwn_isNoMatter()
    {
        SignInAddresses signIns;
        note(signIns, 20, "198.51.100.7", false);
        note(signIns, 5, "203.0.113.9", true);
        QVERIFY(signIns.strangeProxy().empty());
    }

    void proxy_isForgottenWhenItIsTrusted()
    {
        SignInAddresses signIns;
        note(signIns, 50, "10.0.0.1", true);
        note(signIns, 50, "198.51.100.7", false);
        QVERIFY(signIns.strangeProxy().empty());
    }
};

QTEST_GUILESS_MAIN(tst_SignInAddresses)
#include "tst_signinaddresses.moc"
