#pragma once

#include "base/json.h"
#include "features/signin/accounts/externaluser.h"
#include "features/signin/settings/methodsettings.h"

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
class ClaimReader
{
public:
    struct Source
    {
        UserText name;
        JsonDocument document;
    };

    ClaimReader(const MethodSettings &settings, ClaimedUser &user) : m_settings(settings), m_user(user) {}

    /// Sources are searched in the order in which they are added. The result is valid as long as this object.
    JsonValue add(const UserText &name, const JsonDocument &document);
    [[nodiscard]] const std::vector<Source> &sources() const { return m_sources; }

    /// The string that the expression in the setting @p key finds in @p source.
    [[nodiscard]] Result<QString> text(const char *key, const Source &source);
    [[nodiscard]] Result<QStringList> list(const char *key, const Source &source);
    /// The list from the first source that has one. Empty if none has.
    [[nodiscard]] Result<std::optional<QStringList>> firstList(const char *key);

    /// Sets the groups and `orgGroups` from their expressions, if those are configured.
    Result<void> readGroups();
    /// Tries `role_attribute_path` on each source, and then on `{"groups": […]}`.
    Result<void> readRole();
    /// True if an expression for groups or the role matched none of the sources.
    [[nodiscard]] bool isIncomplete() const { return m_isIncomplete; }

    /// Refuses the sign-in with @p refusal unless the list in the setting @p key is empty or has one of @p values.
    Result<void> requireAny(const char *key, const QStringList &values, const UserText &refusal,
                            Qt::CaseSensitivity sensitivity = Qt::CaseSensitive);

private:
    Result<JsonDocument> search(const char *key, const Source &source);

    const MethodSettings &m_settings;
    ClaimedUser &m_user;
    std::vector<Source> m_sources;
    bool m_isIncomplete = false;
};

} // namespace mdash
