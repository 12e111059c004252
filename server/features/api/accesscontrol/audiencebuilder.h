#pragma once

#include "api/accesssummaries.h"
#include "features/identity/permissions/callerrights.h"
#include "features/identity/references/references.h"

#include <QHash>

namespace mdash {

/// Builds the list of who can see an object. CallerRights decides, as it does for requests. Add all grants before the callers.
class AudienceBuilder
{
public:
    AudienceBuilder(SecuredObject object, const std::vector<TeamRoster> &teams);

    /// A stored grant on the object or on a folder above it.
    void addGrant(const ObjectGrant &grant);
    /// Explains a grant or default. @p title is that of its folder or dashboard.
    void addReason(const ObjectGrant &grant, const QString &title, qint64 others = 0);
    /// A grant on something in the folder. Its grantee has the same permission on a number of @p others.
    void addContentGrant(const ObjectGrant &grant, const QString &title, qint64 others);
    /// Does nothing for a caller who has no access.
    void addCaller(PossibleCaller caller);
    void addShares(DashboardShares shares);
    [[nodiscard]] CallerRights rightsOf(const PossibleCaller &caller) const;
    [[nodiscard]] Audience take() { return std::move(m_audience); }

private:
    struct Granted
    {
        std::vector<AppliedGrant> grants;
        std::vector<SecuredObject> contents;
        std::vector<qint64> reasons;
    };
    [[nodiscard]] std::vector<Grantee> granteesOf(const PossibleCaller &caller) const;
    [[nodiscard]] UserText nameOf(const Grantee &grantee) const;
    qint64 indexOf(const UserText &reason);

    SecuredObject m_object;
    QHash<qint64, QString> m_teamNames;
    QHash<qint64, QList<TeamId>> m_teamsByUser;
    std::map<Grantee, Granted> m_granted;
    QHash<QString, qint64> m_reasonIndexes;
    Audience m_audience;
};

/// One row for each entry and each note, in English.
[[nodiscard]] std::string audienceCsv(const Audience &audience);

} // namespace mdash
