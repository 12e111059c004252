#include "features/signin/accounts/claimreader.h"

#include "api/describedjson.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/signin/accounts/accountsync.h"
#include "features/signin/claims/jmespath.h"
#include "features/signin/claims/jwt.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::optional<ClaimedRole> ClaimedRole::parse(const QString &name)
{
    if (name.compare("GrafanaAdmin"_L1, Qt::CaseInsensitive) == 0)
        return ClaimedRole{OrgRole::Admin, true};
    const auto role = parseRole(name.left(1).toUpper() + name.mid(1).toLower());
    return role ? std::optional(ClaimedRole{*role, false}) : std::nullopt;
}

JsonValue ClaimReader::add(const UserText &name, const JsonDocument &document)
{
    m_sources.push_back({name, document});
    m_user.sources.push_back({name, RawJson{document.root().json()}});
    return document.root();
}

Result<JsonDocument> ClaimReader::search(const char *key, const Source &source)
{
    static const JsonDocument nothing = *JsonDocument::parse("null");
    if (m_settings.text(key).isEmpty())
        return nothing;
    const JmesPath path = TRY(JmesPath::parse(m_settings.text(key)));
    const auto found = path.search(source.document.root());
    constexpr qsizetype maxShown = 300;
    UserText shown = found ? UserText(fromUtf8(found->root().json())) : found.error().detail;
    if (shown.size() > maxShown)
        shown = shown.left(maxShown) + u'…';
    m_user.steps.push_back({fromUtf8(key), withLabel(source.name, shown)});
    if (!found && found.error().code != ErrorCode::InvalidInput)
        return refuseSignIn(withLabel(fromUtf8(key), found.error().detail));
    return found.value_or(nothing);
}

Result<QString> ClaimReader::text(const char *key, const Source &source)
{
    return search(key, source).map([](const JsonDocument &found) { return found.root().text(); });
}

Result<QStringList> ClaimReader::list(const char *key, const Source &source)
{
    const JsonDocument found = TRY(search(key, source));
    QStringList values;
    for (const JsonValue &element : found.root().elements())
        values.append(claimId(element));
    return values;
}

Result<std::optional<QStringList>> ClaimReader::firstList(const char *key)
{
    std::optional<QStringList> values;
    for (const Source &source : m_sources) {
        const JsonDocument found = TRY(search(key, source));
        if (found.root().isArray())
            values = claimStrings(found.root());
        if (values && !values->isEmpty())
            break;
    }
    m_isIncomplete |= !values;
    return values;
}

Result<void> ClaimReader::readGroups()
{
    if (!m_user.groups && !m_settings.text("groups_attribute_path").isEmpty()) {
        const auto groups = TRY(firstList("groups_attribute_path"));
        m_user.groups = groups.value_or(QStringList());
    }
    if (!m_settings.text("org_attribute_path").isEmpty()) {
        const auto groups = TRY(firstList("org_attribute_path"));
        m_user.orgGroups = groups.value_or(QStringList());
    }
    return {};
}

Result<void> ClaimReader::readRole()
{
    constexpr const char *key = "role_attribute_path";
    if (m_settings.boolean("skip_org_role_sync") || m_settings.text(key).isEmpty())
        return {};
    bool hasInvalidRole = false;
    for (const Source &source : m_sources) {
        const QString name = TRY(text(key, source));
        m_user.role = ClaimedRole::parse(name);
        if (m_user.role)
            return {};
        hasInvalidRole |= !name.isEmpty();
    }
    m_isIncomplete = true;
    // Expressions return a name such as 'Deny' to keep a user out, so the groups get no second chance.
    if (hasInvalidRole || m_settings.kind == MethodKind::Jwt)
        return {};
    const JsonDocument groups = TRY(JsonDocument::parse(R"({"groups":)" + jsonOf(m_user.groups.value_or(QStringList())) + '}'));
    const QString name = TRY(text(key, {userText("signIn.source.groups", u"Groups"_s), groups}));
    m_user.role = ClaimedRole::parse(name);
    return {};
}

Result<void> ClaimReader::requireAny(const char *key, const QStringList &values, const UserText &refusal, Qt::CaseSensitivity sensitivity)
{
    const QStringList allowed = m_settings.list(key);
    if (allowed.isEmpty())
        return {};
    for (const QString &each : allowed) {
        if (values.contains(each, sensitivity)) {
            m_user.steps.push_back({fromUtf8(key), userText("signIn.step.allowed", u"%1 matches."_s, each)});
            return {};
        }
    }
    m_user.steps.push_back({fromUtf8(key), userText("signIn.step.notAllowed", u"None of these matches: %1"_s, allowed.join(u", "_s))});
    return refuseSignIn(refusal);
}

} // namespace mdash
