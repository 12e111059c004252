#pragma once

#include "features/grafanaimport/contentdestination.h"

namespace mdash {

/// A folder or dashboard here.
struct LocalContent
{
    SecuredObject::Kind kind;
    qint64 id = 0;
    QString folderUid;
};

/// The folder and the permissions are compared together, because a move alone could widen access.
struct AccessChange
{
    std::function<Result<std::optional<LocalContent>>()> find;
    /// Moves the object to the destination, and calls the function in the same transaction.
    std::function<Result<void>(const std::function<Result<void>()> &)> move;
};

/// Call after the content with the record @p id has been compared.
Result<void> compareAccess(GrafanaImportRun &run, const GrafanaImportSubject &subject, const ImportRecordId &id, Presence presence,
                           const ContentDestination &destination, const AccessChange &change);

} // namespace mdash
