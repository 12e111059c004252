#pragma once

#include "features/grafanaimport/grafanaimportrun.h"

namespace mdash {

/// The target folder and the permissions of an imported folder or dashboard. Nobody gets more permissions than in Grafana.
struct ContentDestination
{
    QString folderUid{};
    Grants own{}, withInherited{};

    /// The grants to store. At the top level, they replace the default permissions of the roles.
    [[nodiscard]] Grants rows() const;
    /// Call in the transaction that creates the object, so that it is never visible with the default permissions.
    [[nodiscard]] Result<void> grantOn(Database &database, OrgId orgId, SecuredObject::Kind kind, qint64 id) const;
};

/// Content whose folder is missing in Grafana goes to the root, with only its own grants. Fails if its folder cannot be imported into.
[[nodiscard]] Result<ContentDestination> destinationOfContent(const GrafanaImportRun &run, const ImportedOrganisation &org,
                                                              const SourceContent &content, GrafanaImportSubject &subject);
/// Reads a row of Grafana's table `dashboard`.
[[nodiscard]] SourceContent contentOfSourceRow(const GrafanaImportRun &run, const ForeignRow &row);
/// Whether a folder in @p parentUid has that title. A dry run also counts the folders that it would create.
[[nodiscard]] Result<bool> hasFolderNamed(const GrafanaImportRun &run, OrgId orgId, const QString &parentUid, const QString &title);

} // namespace mdash
