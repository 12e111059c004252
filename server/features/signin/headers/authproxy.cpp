#include "features/signin/headers/authproxy.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/identity/people/authproxyheaders.h"
#include "features/signin/accounts/accountsync.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

AuthProxy::AuthProxy(MethodSettings settings) : m_settings(std::move(settings))
{
    for (const QString &entry : m_settings.list("headers")) {
        if (const QString field = entry.section(u':', 0, 0); authProxyFields().contains(field))
            m_headers[field.toLower()] = entry.section(u':', 1).toLower().toStdString();
    }
    m_headers[u"user"_s] = m_userHeader;
    for (const QString &entry : m_settings.list("whitelist")) {
        if (const auto network = Network::parse(entry.toStdString()))
            m_whitelist.push_back(*network);
    }
}

Result<void> AuthProxy::checkPeer(const Request &request) const
{
    if (std::ranges::any_of(m_whitelist, [&](const Network &network) { return network.contains(request.peerAddress); }))
        return {};
    return refuseSignIn(userText("signIn.untrustedProxy",
                                 u"The auth proxy header is ignored, because %1 is not in [auth.proxy] whitelist."_s, request.peerAddress));
}

Result<QString> AuthProxy::valueOf(const Request &request, const std::string &header) const
{
    // A proxy that appends its header leaves the client's own in front of it.
    if (std::ranges::count_if(request.headers, [&](const auto &each) { return each.first == header; }) > 1)
        return refuseSignIn(
            userText("signIn.repeatedHeader", u"The header %1 occurs more than once. The proxy must replace it."_s, header));
    QByteArray value = QByteArrayView(request.header(header)).toByteArray();
    if (m_settings.boolean("headers_encoded")) { // quoted-printable, in which an equals sign that encodes nothing stays
        static const QRegularExpression literal(u"=(?![[:xdigit:]]{2})"_s);
        value = QByteArray::fromPercentEncoding(QString::fromLatin1(value).replace(literal, u"=3D"_s).toLatin1(), '=');
    }
    return (value.isValidUtf8() ? QString::fromUtf8(value) : QString::fromLatin1(value)).trimmed();
}

/// Also accepts a JSON array.
QStringList AuthProxy::groupsIn(QString header) const
{
    if (header.startsWith(u'[') && JsonDocument::parse(header.toStdString()))
        return MethodSettings{.values = {{u"groups"_s, header}}}.list("groups");
    if (m_settings.text("groups_separator") == "comma_or_space"_L1)
        header = header.simplified().replace(u' ', u',');
    QStringList groups;
    for (const QString &part : header.split(u',')) {
        if (!part.trimmed().isEmpty())
            groups.append(part.trimmed());
    }
    return groups;
}

Result<void> AuthProxy::read(const Request &request, OrgId defaultOrg, ExternalUser &user) const
{
    QMap<QString, QString> values;
    std::map<QString, QString> shown;
    for (const auto &[field, header] : m_headers) {
        const QString value = TRY(valueOf(request, header));
        if (!value.isEmpty())
            values[field] = shown[fromUtf8(header)] = value;
    }
    user.sources.push_back({userText("signIn.source.headers", u"Headers"_s), RawJson{jsonOf(shown)}});
    user.subject = values.value(u"user"_s);
    const bool isEmail = m_settings.text("header_property") == "email"_L1 || user.subject.contains(u'@');
    user.login = values.value(u"login"_s, user.subject);
    user.email = values.value(u"email"_s, isEmail ? user.subject : QString());
    user.name = values.value(u"name"_s);
    user.lookup = ExternalUser::Lookup::EmailOrLogin;
    user.keepsOtherOrgs = true;
    user.allowsSignUp = m_settings.boolean("auto_sign_up");
    if (const auto role = ClaimedRole::parse(values.value(u"role"_s)); role && !role->isServerAdmin)
        user.roles = OrgRoles{{defaultOrg, role->role}};
    else
        user.steps.push_back(
            {u"headers"_s, userText("signIn.step.noRoleHeader", u"No header gives a valid role, so roles are not synchronised."_s)});
    if (m_headers.contains(u"groups"_s))
        user.groups = groupsIn(values.value(u"groups"_s));
    return {};
}

void AuthProxy::strip(Request &request) const
{
    if (!m_isEnabled)
        return;
    for (const auto &entry : m_headers)
        std::erase_if(request.headers, [&](const auto &header) { return header.first == entry.second; });
}

} // namespace mdash
