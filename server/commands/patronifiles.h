#pragma once

#include "commands/certificateauthority.h"
#include "commands/clusterfiles.h"

namespace mdash {

/// The files of Patroni and etcd, by their path: one directory for each host of @p database. They hold secrets.
/// Patroni's passwords are derived from the key of @p authority, so they stay the same as long as it does.
[[nodiscard]] Result<QMap<QString, QByteArray>> patroniFilesOf(const DatabaseAddress &database, const KeyAndCertificate &authority);

/// The lines of `[database]` that fit those files.
[[nodiscard]] QStringList patroniSettingsOf(const DatabaseAddress &database);

} // namespace mdash
