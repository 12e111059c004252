#pragma once

#include "features/takeover/takeoverrun.h"

namespace mdash {

/// Where a folder or dashboard goes, and who gets which right on it: nobody more than he has there.
struct ContentPlace
{
    QString folderUid{};
    Grants own{}, withInherited{};

    /// Call in the transaction that makes the object, so that it is never seen with the defaults.
    [[nodiscard]] Result<void> grantOn(Database &database, OrgId orgId, SecuredObject::Kind kind, qint64 id) const;
};

/// What has lost its folder there goes to the root, with its own grants alone. Fails if nothing may be put into its folder.
[[nodiscard]] Result<ContentPlace> placeOfContent(const TakeoverRun &run, const TakenOrganisation &org, const SourceContent &content,
                                                  TakeoverSubject &subject);
/// Of a row of the table `dashboard`.
[[nodiscard]] SourceContent contentOfTheirRow(const TakeoverRun &run, const ForeignRow &row);
/// Whether a folder in @p parentUid has that title, or would have after a dry run.
[[nodiscard]] Result<bool> hasFolderCalled(const TakeoverRun &run, OrgId orgId, const QString &parentUid, const QString &title);

} // namespace mdash
