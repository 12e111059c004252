#include "features/signin/ldap/ldapidentifiers.h"

#include <QUuid>
#include <QtEndian>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr auto ldapObjectGuid = "objectGUID"_L1, ldapEntryUuid = "entryUUID"_L1, ldapObjectSid = "objectSid"_L1,
               ldapPrimaryGroupId = "primaryGroupID"_L1;

/// Converts 16 bytes between a UUID and a GUID, whose first three fields are little-endian.
QByteArray withSwappedGuidFields(QByteArray bytes)
{
    char *data = bytes.data();
    std::reverse(data, data + 4);
    std::reverse(data + 4, data + 6);
    std::reverse(data + 6, data + 8);
    return bytes;
}

QString binaryLdapFilter(const QString &attribute, const QByteArray &value)
{
    return u"(%1=\\%2)"_s.arg(attribute, QString::fromLatin1(value.toHex('\\')));
}

bool isBinarySid(const QByteArray &value)
{
    constexpr qsizetype shortest = 12; // a header, which starts with the revision, and one number
    return value.size() >= shortest && value.front() == 1;
}

} // namespace

QStringList ldapIdentifierAttributes()
{
    return {ldapObjectGuid, ldapEntryUuid, ldapObjectSid, ldapPrimaryGroupId};
}

QString ldapValueText(const QString &attribute, const QByteArray &value)
{
    if (value.size() == 16 && attribute.compare(ldapObjectGuid, Qt::CaseInsensitive) == 0)
        return QUuid::fromRfc4122(withSwappedGuidFields(value)).toString(QUuid::WithoutBraces);
    return QString::fromUtf8(isBinarySid(value) && attribute.compare(ldapObjectSid, Qt::CaseInsensitive) == 0 ? value.toHex() : value);
}

QString stableLdapId(const LdapEntry &entry)
{
    for (const QLatin1StringView attribute : {ldapObjectGuid, ldapEntryUuid}) {
        if (const QUuid id = QUuid::fromString(entry.value(attribute)); !id.isNull())
            return u"%1=%2"_s.arg(attribute, id.toString(QUuid::WithoutBraces));
    }
    return {};
}

QString stableLdapIdFilter(const QString &stableId)
{
    if (!stableId.startsWith(ldapObjectGuid))
        return fillLdapFilter(u"(%s)"_s, stableId);
    return binaryLdapFilter(ldapObjectGuid, withSwappedGuidFields(QUuid::fromString(stableId.section(u'=', 1)).toRfc4122()));
}

/// The group's SID is the user's, with primaryGroupID as its last number.
QString primaryLdapGroupFilter(const LdapEntry &user)
{
    QByteArray sid = QByteArray::fromHex(user.value(ldapObjectSid).toLatin1());
    const quint32 group = user.value(ldapPrimaryGroupId).toUInt();
    if (group == 0 || !isBinarySid(sid))
        return {};
    qToLittleEndian(group, sid.data() + sid.size() - sizeof(group));
    return binaryLdapFilter(ldapObjectSid, sid);
}

} // namespace mdash
