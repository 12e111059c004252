#pragma once

#include "features/operations/provisioning/provisioningfiles.h"

namespace mdash {

/// A warning for each file and directory below @p root from which provisioning reads nothing. Hidden and empty ones are not named.
[[nodiscard]] QStringList unusedFileWarnings(const QString &root, const QMap<QString, QString> &environment,
                                             const QStringList &otherFolders, const PathOverrides &overrides = {});

} // namespace mdash
