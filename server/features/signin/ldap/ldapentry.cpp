#include "features/signin/ldap/ldapentry.h"

#include <QRegularExpression>

#include <ldap.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString escapeForLdap(const QString &value, QStringView special)
{
    QString escaped;
    for (const QChar c : value)
        escaped += c < u' ' || special.contains(c) ? u"\\%1"_s.arg(static_cast<int>(c.unicode()), 2, 16, QChar(u'0')) : QString(c);
    return escaped;
}

} // namespace

QStringList LdapEntry::values(const QString &name) const
{
    if (name.compare("dn"_L1, Qt::CaseInsensitive) == 0)
        return {dn};
    for (auto attribute = attributes.begin(); attribute != attributes.end(); ++attribute) {
        if (attribute.key().compare(name, Qt::CaseInsensitive) == 0)
            return attribute.value();
    }
    return {};
}

QString fillLdapFilter(QString pattern, const QString &value)
{
    return pattern.replace("%s"_L1, escapeForLdap(value, u"\\*()"));
}

QString wildcardLdapFilter(QString pattern)
{
    static const QRegularExpression placeholder(u"\\*?%s\\*?"_s);
    return pattern.replace(placeholder, u"*"_s);
}

QString fillLdapDn(QString pattern, const QString &value)
{
    return pattern.replace("%s"_L1, pattern.contains(u'=') ? escapeForLdap(value, u"\\,+\"<>;=# ") : value);
}

QString comparableLdapDn(const QString &dn)
{
    char *normal = nullptr;
    ldap_dn_normalize(dn.toUtf8().constData(), LDAP_DN_FORMAT_LDAP, &normal, LDAP_DN_FORMAT_LDAPV3 | LDAP_DN_PRETTY);
    const std::unique_ptr<char, void (*)(void *)> owner(normal, ldap_memfree);
    return (normal && !dn.contains(QChar()) ? QString::fromUtf8(normal) : dn).toLower();
}

bool isInLdapSubtrees(const QString &dn, const QStringList &bases)
{
    // The comparable form has "\2c" for a comma within a value.
    return !dn.isEmpty() && std::ranges::any_of(bases, [&](const QString &base) {
        return base.isEmpty() || comparableLdapDn(dn).prepend(u',').endsWith(comparableLdapDn(base).prepend(u','));
    });
}

QString ldapDomainOf(const QString &dn)
{
    QStringList components = comparableLdapDn(dn).split(u',');
    while (components.size() > 1 && !components.front().startsWith("dc="_L1))
        components.removeFirst();
    return components.join(u',');
}

} // namespace mdash
