#include "features/signin/accounts/claimreader.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/signin/accounts/accountsync.h"
#include "features/signin/claims/jmespath.h"
#include "features/signin/claims/jwt.h"
#include "model/failurereason.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

const JsonDocument &noClaims()
{
    static const JsonDocument nothing = *JsonDocument::parse("null");
    return nothing;
}

Error claimHeldElsewhere(std::string_view name)
{
    return {
        ErrorCode::Unprocessable,
        userText("signIn.claimElsewhere", u"The identity provider sent a reference instead of the claim %1."_s, fromUtf8(name).left(100))};
}

} // namespace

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
    for (const JsonMember &claim : document.root()["_claim_names"].members()) // OpenID Connect Core 5.6.2
        setUnknown(std::string(claim.key), claimHeldElsewhere(claim.key));
    if (document.root()["hasgroups"].boolean()) // Entra ID
        setUnknown("groups", claimHeldElsewhere("groups"));
    return document.root();
}

void ClaimReader::addUnread(const UserText &name, const Error &reason)
{
    m_sources.push_back({name, noClaims(), reason});
}

Result<void> ClaimReader::checkKnown(const std::string &claim) const
{
    const auto found = claim == "*" ? m_unknownClaims.begin() : m_unknownClaims.find(claim);
    return found == m_unknownClaims.end() ? Result<void>() : tl::unexpected(found->second);
}

void ClaimReader::setGroups(const Result<QStringList> &groups)
{
    m_groups = groups;
    if (groups) {
        m_user.groups = *groups;
        return;
    }
    setUnknown("groups", groups.error());
    m_user.steps.push_back({{},
                            userText("signIn.step.groupsUnknown", u"The groups are unknown, so teams stay as they are: %1"_s,
                                     withFailureReason(groups.error(), true).detail)});
}

void ClaimReader::setRolesUnknown(const Error &reason)
{
    if (m_settings.boolean("skip_org_role_sync"))
        return;
    m_user.areRolesUnknown = true;
    m_completeness = tl::unexpected(reason);
}

Result<JsonDocument> ClaimReader::search(const char *key, const Source &source, std::set<std::string> *absent)
{
    if (m_settings.text(key).isEmpty() || source.failure)
        return noClaims();
    const JmesPath path = TRY(JmesPath::parse(m_settings.text(key)));
    const auto found = path.search(source.document.root(), absent);
    constexpr qsizetype maxShown = 300;
    UserText shown = found ? UserText(fromUtf8(found->root().json())) : found.error().detail;
    if (shown.size() > maxShown)
        shown = shown.left(maxShown) + u'…';
    m_user.steps.push_back({fromUtf8(key), withLabel(source.name, shown)});
    if (!found && found.error().code != ErrorCode::InvalidInput)
        return refuseSignIn(withLabel(fromUtf8(key), found.error().detail));
    return found.value_or(noClaims());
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

Result<std::optional<Error>> ClaimReader::searchEach(const char *key, const std::vector<Source> &sources, const Accept &accept)
{
    std::optional<Error> unknown;
    bool hasAllClaims = false; // one source had all that the expression reads
    for (const Source &source : sources) {
        if (source.failure) {
            unknown = source.failure;
            continue;
        }
        std::set<std::string> absent;
        const JsonDocument found = TRY(search(key, source, &absent));
        for (const std::string &claim : absent) {
            if (const auto known = checkKnown(claim); !known)
                unknown = known.error();
        }
        hasAllClaims |= absent.empty();
        if ((absent.empty() || !unknown) && accept(found.root()))
            return std::nullopt;
    }
    return hasAllClaims ? std::nullopt : unknown;
}

Result<Result<QStringList>> ClaimReader::firstList(const char *key)
{
    QStringList values;
    const auto unknown = TRY(searchEach(key, m_sources, [&](const JsonValue &found) {
        values = claimStrings(found);
        values.removeAll(QString());
        return !values.isEmpty();
    }));
    return Result<Result<QStringList>>(tl::in_place, unknown ? tl::unexpected(*unknown) : Result<QStringList>(values));
}

Result<void> ClaimReader::readGroups()
{
    Result<QStringList> orgGroups = m_groups;
    if (m_groups && !m_user.groups && !m_settings.text("groups_attribute_path").isEmpty()) {
        const Result<QStringList> groups = TRY(firstList("groups_attribute_path"));
        setGroups(groups);
    }
    if (!m_settings.text("org_attribute_path").isEmpty())
        orgGroups = TRY(firstList("org_attribute_path"));
    m_user.orgGroups = orgGroups.value_or(QStringList());
    const auto namesGroup = [](const QString &entry) { return !entry.startsWith("*:"_L1); };
    if (!orgGroups && std::ranges::any_of(m_settings.list("org_mapping"), namesGroup))
        setRolesUnknown(orgGroups.error());
    return {};
}

Result<void> ClaimReader::readRole()
{
    constexpr const char *key = "role_attribute_path";
    if (m_settings.boolean("skip_org_role_sync") || m_settings.text(key).isEmpty())
        return {};
    bool hasName = false;
    const auto accept = [&](const JsonValue &found) {
        hasName |= !found.text().isEmpty();
        m_user.role = ClaimedRole::parse(found.text());
        return m_user.role.has_value();
    };
    auto unknown = TRY(searchEach(key, m_sources, accept));
    // Expressions return a name such as 'Deny' to keep a user out, so the groups get no second chance.
    if (!hasName && m_groups && m_settings.kind != MethodKind::Jwt) {
        const JsonDocument document = TRY(JsonDocument::parse(R"({"groups":)" + jsonOf(*m_groups) + '}'));
        const Source groups{userText("signIn.source.groups", u"Groups"_s), document};
        if (!unknown)
            unknown = TRY(searchEach(key, {groups}, accept));
        else if (m_user.groups && m_settings.kind != MethodKind::GenericOAuth) // an unread source would have the same groups
            unknown = TRY(searchEach(key, {{{}, noClaims(), unknown}, groups}, accept));
    }
    if (unknown)
        setRolesUnknown(*unknown);
    return {};
}

Result<void> ClaimReader::requireAny(const char *key, const Result<QStringList> &values, const UserText &refusal,
                                     Qt::CaseSensitivity sensitivity)
{
    const QStringList allowed = m_settings.list(key);
    if (allowed.isEmpty() || (std::string_view(key) == "allowed_domains" && allowed.contains("*"_L1)))
        return {};
    if (!values) {
        m_completeness = tl::unexpected(values.error());
        return {};
    }
    for (const QString &each : allowed) {
        if (values->contains(each, sensitivity)) {
            m_user.steps.push_back({fromUtf8(key), userText("signIn.step.allowed", u"%1 matches."_s, each)});
            return {};
        }
    }
    m_user.steps.push_back({fromUtf8(key), userText("signIn.step.notAllowed", u"None of these matches: %1"_s, allowed.join(u", "_s))});
    return refuseByPolicy(m_user, refusal);
}

} // namespace mdash
