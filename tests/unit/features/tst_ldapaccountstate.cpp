#include "base/epochtime.h"
#include "features/signin/ldap/ldapaccountstate.h"

#include <QTest>

using namespace mdash;

class tst_LdapAccountState : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void marks_data()
    {
        QTest::addColumn<QStringList>("disabled");
        QTest::addColumn<QStringList>("enabled");
        const auto row = [](const char *attribute, const char *disabled, const char *enabled) {
            QTest::newRow(attribute) << QString::fromUtf8(disabled).split(u' ') << QString::fromUtf8(enabled).split(u' ');
        };
        row("userAccountControl", "514 66050", "512 528 8389120");
        row("accountExpires", "133444736000000000 1", "133444736010000000 0 9223372036854775807");
        row("msDS-UserAccountDisabled", "TRUE", "FALSE");
        row("nsaccountlock", "true TRUE", "false");
        row("krbPrincipalExpiration", "20231114221320Z", "20231114221321Z never");
        row("pwdAccountLockedTime", "000001010000Z", "20231114220000Z");
        row("pwdEndTime", "2023111422Z 202311142300+0100", "202311142200-01");
        row("shadowExpire", "1 19675", "19676 0 -1");
        row("sambaAcctFlags", "[DU]", "[U] [UL]");
        row("loginDisabled", "TRUE", "FALSE");
        row("loginExpirationTime", "20200101000000Z", "20990101000000Z");
        row("ds-pwp-account-disabled", "true", "false");
        row("ds-pwp-account-expiration-time", "20200101000000.000Z", "20201301000000Z");
    }

    void marks()
    {
        QFETCH(QStringList, disabled);
        QFETCH(QStringList, enabled);
        const TimePoint now = fromEpochMillis(1'700'000'000'000); // 2023-11-14 22:13:20 UTC
        for (const QString &value : disabled + enabled) {
            const LdapEntry entry{{}, {{QString::fromUtf8(QTest::currentDataTag()), {value}}}};
            QVERIFY2(disablingLdapAttribute(entry, now).isEmpty() == enabled.contains(value), qPrintable(value));
        }
    }
};

QTEST_APPLESS_MAIN(tst_LdapAccountState)
#include "tst_ldapaccountstate.moc"
