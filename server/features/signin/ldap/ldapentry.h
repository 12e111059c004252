#pragma once

#include <QMap>
#include <QStringList>

namespace mdash {

struct LdapEntry
{
    QString dn;
    QMap<QString, QStringList> attributes;

    /// Names are compared without case. "dn" counts as an attribute.
    [[nodiscard]] QStringList values(const QString &name) const;
    [[nodiscard]] QString value(const QString &name) const { return values(name).value(0); }
};

/// @p pattern with each `%s` replaced by @p value, escaped as in RFC 4515.
[[nodiscard]] QString fillLdapFilter(QString pattern, const QString &value);
/// A filter that matches the entries that @p pattern matches for some value.
[[nodiscard]] QString wildcardLdapFilter(QString pattern);
/// @p pattern with each `%s` replaced by @p value, escaped as in RFC 4514 unless the pattern is no DN, such as `CORP\%s`.
[[nodiscard]] QString fillLdapDn(QString pattern, const QString &value);
/// A form that is equal for different spellings of one DN. Other text is only converted to lower case.
[[nodiscard]] QString comparableLdapDn(const QString &dn);
[[nodiscard]] bool isInLdapSubtrees(const QString &dn, const QStringList &bases);
/// The end of @p dn from its first `dc=`, or else its last component.
[[nodiscard]] QString ldapDomainOf(const QString &dn);

} // namespace mdash
