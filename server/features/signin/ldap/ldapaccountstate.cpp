#include "features/signin/ldap/ldapaccountstate.h"

#include "base/epochtime.h"

#include <QDateTime>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

enum class LdapMark { True, DisableBit, DisableLetter, PermanentLock, WindowsTime, Day, GeneralizedTime };

constexpr std::pair<QLatin1StringView, LdapMark> ldapMarks[] = {
    {"userAccountControl"_L1, LdapMark::DisableBit}, // Active Directory
    {"accountExpires"_L1, LdapMark::WindowsTime},
    {"msDS-UserAccountDisabled"_L1, LdapMark::True}, // AD LDS
    {"nsAccountLock"_L1, LdapMark::True}, // 389 Directory Server and FreeIPA
    {"krbPrincipalExpiration"_L1, LdapMark::GeneralizedTime},
    {"pwdAccountLockedTime"_L1, LdapMark::PermanentLock}, // OpenLDAP
    {"pwdEndTime"_L1, LdapMark::GeneralizedTime},
    {"shadowExpire"_L1, LdapMark::Day},
    {"sambaAcctFlags"_L1, LdapMark::DisableLetter},
    {"loginDisabled"_L1, LdapMark::True}, // eDirectory
    {"loginExpirationTime"_L1, LdapMark::GeneralizedTime},
    {"ds-pwp-account-disabled"_L1, LdapMark::True}, // OpenDJ
    {"ds-pwp-account-expiration-time"_L1, LdapMark::GeneralizedTime},
};

/// Seconds since 1970 of a time as in RFC 4517, without its fraction. 0 if it is invalid.
qint64 secondsOfGeneralizedTime(const QString &value)
{
    static const QRegularExpression form(uR"(\A(\d{8})((?:\d\d){1,3})(?:[.,]\d+)?(?:Z|([+-])(\d\d)(\d\d)?)\z)"_s);
    const auto parts = form.match(value);
    const int offset = (parts.captured(4).toInt() * 3600 + parts.captured(5).toInt() * 60) * (parts.captured(3) == u"-" ? -1 : 1);
    const QDateTime time(QDate::fromString(parts.captured(1), u"yyyyMMdd"),
                         QTime::fromString(parts.captured(2).leftJustified(6, u'0'), u"HHmmss"), Qt::UTC);
    return time.isValid() ? time.toSecsSinceEpoch() - offset : 0;
}

bool isLdapMarkSet(LdapMark mark, const QString &value, qint64 nowSeconds)
{
    constexpr qint64 secondsFrom1601To1970 = 11'644'473'600, ticksPerSecond = 10'000'000, secondsPerDay = 86'400;
    const auto hasPassed = [](qint64 end, qint64 now) { return end > 0 && end <= now; }; // 0 and -1 mean never
    switch (mark) {
    case LdapMark::True: return value.compare("true"_L1, Qt::CaseInsensitive) == 0;
    case LdapMark::DisableBit: return (value.toLongLong() & 0x2) != 0;
    case LdapMark::DisableLetter: return value.contains(u'D');
    case LdapMark::PermanentLock: return value == "000001010000Z"_L1 || value == "00000101000000Z"_L1;
    case LdapMark::WindowsTime: return hasPassed(value.toLongLong(), (nowSeconds + secondsFrom1601To1970) * ticksPerSecond);
    case LdapMark::Day: return hasPassed(value.toLongLong(), nowSeconds / secondsPerDay);
    case LdapMark::GeneralizedTime: return hasPassed(secondsOfGeneralizedTime(value), nowSeconds);
    }
    return false;
}

} // namespace

QStringList ldapAccountStateAttributes()
{
    QStringList names;
    for (const auto &[name, mark] : ldapMarks)
        names.append(name);
    return names;
}

QString disablingLdapAttribute(const LdapEntry &entry, TimePoint now)
{
    for (const auto &[name, mark] : ldapMarks) {
        if (const QString value = entry.value(name); !value.isEmpty() && isLdapMarkSet(mark, value, epochMillisOf(now) / 1000))
            return name;
    }
    return {};
}

} // namespace mdash
