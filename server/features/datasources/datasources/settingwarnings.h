#pragma once

#include "base/json.h"

#include <QStringList>

namespace mdash {

/// One warning for each field of @p jsonData that has no effect on a data source of @p type: it is unknown or unsupported, or its value
/// cannot be read. None for fields that are empty or off, for those that only concern Grafana's UI, and for types that cannot be queried.
[[nodiscard]] QStringList settingWarningsOf(const QString &type, std::string_view jsonData);

} // namespace mdash
