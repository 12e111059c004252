#pragma once

#include <QString>

namespace mdash::console {

/// Translates the origin of a setting, as reported by a node.
[[nodiscard]] QString settingOriginText(const QString &origin);

} // namespace mdash::console
