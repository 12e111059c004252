#pragma once

#include "base/json.h"

#include <QStringList>

namespace mdash {

/// Returns a warning for each field of @p jsonData that has no effect on a data source of @p type, because it is unknown, unsupported or
/// invalid. Ignores empty and disabled fields, fields that only affect Grafana's UI, and types that cannot be queried.
[[nodiscard]] UserTextList settingWarningsOf(const QString &type, std::string_view jsonData);

/// For code that runs without a node, and so has no QueryBackends.
[[nodiscard]] bool isSupportedSourceType(const QString &type);

} // namespace mdash
