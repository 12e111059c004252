#pragma once

#include <QString>

namespace mdash::console {

/// Where a node says that a setting comes from, in the reader's language.
[[nodiscard]] QString settingOriginText(const QString &origin);

} // namespace mdash::console
