#pragma once

#include "features/signin/settings/methodsettings.h"
#include "platform/cluster/finding.h"
#include "platform/storage/database.h"

#include <atomic>

namespace mdash {

/// Splits the auth proxy's groups header as `groups_separator` says, or else as this database always has. Thread-safe.
class GroupsHeader
{
public:
    GroupsHeader(const MethodSettings &settings, OwnFindings &warnings)
        : m_separator(settings.text("groups_separator")), m_warnings(warnings)
    {}

    /// Also accepts a JSON array. Raises a cluster warning if it splits a name with spaces without the setting asking for that.
    [[nodiscard]] Result<QStringList> split(const QString &value, Database &database) const;

private:
    enum class DatabaseDefault { NotRead, Commas, CommasAndSpaces };
    [[nodiscard]] Result<bool> splitsByDefault(const QString &name, Database &database) const;

    const QString m_separator;
    OwnFindings &m_warnings;
    mutable std::atomic<DatabaseDefault> m_default = DatabaseDefault::NotRead;
};

} // namespace mdash
