#pragma once

#include "base/json.h"
#include "features/signin/accounts/externaluser.h"
#include "features/signin/settings/methodsettings.h"

#include <functional>
#include <set>

namespace mdash {

/// A role as a provider names it. `GrafanaAdmin` is Admin plus the server administrator flag.
struct ClaimedRole
{
    OrgRole role = OrgRole::None;
    bool isServerAdmin = false;

    /// Ignores letter case.
    [[nodiscard]] static std::optional<ClaimedRole> parse(const QString &name);
    friend auto operator<=>(const ClaimedRole &, const ClaimedRole &) = default;
};

/// A user whose roles are not mapped to organisations yet, because that needs the database.
struct ClaimedUser : ExternalUser
{
    std::optional<ClaimedRole> role;
    QStringList orgGroups; // what `org_mapping` matches
};

/// Applies a method's expressions and restrictions to a provider's data, and records each step in the user.
/// An expression that does not fit the data yields nothing, as in Grafana. One that exceeds a limit is an error.
///
/// A result is unknown if it rests on the absence of a claim that is held elsewhere, or that an unread source may have.
class ClaimReader
{
public:
    struct Source
    {
        UserText name;
        JsonDocument document;
        std::optional<Error> failure = {}; // why it was not read
    };

    ClaimReader(const MethodSettings &settings, ClaimedUser &user) : m_settings(settings), m_user(user) {}

    /// Sources are searched in the order in which they are added. The result is valid as long as this object.
    JsonValue add(const UserText &name, const JsonDocument &document);
    /// Takes the place of a source that failed or was not returned.
    void addUnread(const UserText &name, const Error &reason);
    /// Declares that the user may have @p claim although the sources lack it.
    void setUnknown(const std::string &claim, const Error &reason) { m_unknownClaims.emplace(claim, reason); }
    /// Fails with the reason if the absence of @p claim says nothing.
    [[nodiscard]] Result<void> checkKnown(const std::string &claim) const;
    /// For a provider that has its own way to list groups. An error makes them unknown.
    void setGroups(const Result<QStringList> &groups);
    [[nodiscard]] const std::vector<Source> &sources() const { return m_sources; }

    /// The string that the expression in the setting @p key finds in @p source.
    [[nodiscard]] Result<QString> text(const char *key, const Source &source);
    [[nodiscard]] Result<QStringList> list(const char *key, const Source &source);

    /// Sets the groups and `orgGroups` from their expressions, if those are configured.
    Result<void> readGroups();
    /// Tries `role_attribute_path` on each source, and then on `{"groups": […]}`.
    Result<void> readRole();
    /// Does nothing if roles are not synchronised.
    void setRolesUnknown(const Error &reason);
    /// The groups, or why they are unknown.
    [[nodiscard]] const Result<QStringList> &groups() const { return m_groups; }
    /// Fails with the reason if the roles or a restriction depend on unknown claims.
    [[nodiscard]] const Result<void> &completeness() const { return m_completeness; }

    /// Refuses the sign-in with @p refusal unless the list in the setting @p key is empty or has one of @p values.
    /// Unknown values only affect completeness().
    Result<void> requireAny(const char *key, const Result<QStringList> &values, const UserText &refusal,
                            Qt::CaseSensitivity sensitivity = Qt::CaseSensitive);

private:
    using Accept = std::function<bool(const JsonValue &)>;
    Result<JsonDocument> search(const char *key, const Source &source, std::set<std::string> *absent = nullptr);
    /// Passes each source's result to @p accept until that returns true. Returns the reason if the outcome is unknown.
    Result<std::optional<Error>> searchEach(const char *key, const std::vector<Source> &sources, const Accept &accept);
    /// The first list that is not empty. The inner error says why it is unknown.
    Result<Result<QStringList>> firstList(const char *key);

    const MethodSettings &m_settings;
    ClaimedUser &m_user;
    std::vector<Source> m_sources;
    std::map<std::string, Error> m_unknownClaims;
    Result<QStringList> m_groups;
    Result<void> m_completeness;
};

} // namespace mdash
