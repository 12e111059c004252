#pragma once

#include "platform/config/inifile.h"

#include <QStringList>

namespace mdash {

/// Splits at commas and white space, except inside double quotes, which are removed. `""` is an empty item.
[[nodiscard]] QStringList splitSettingList(const QString &value);

/// Quotes around a whole value belong to the ini syntax, so `scopes = "openid email"` has two items. In a list of groups, that would
/// admit each word of a name, so this restores the quotes of a value without commas.
[[nodiscard]] QString valueWithQuotedGroup(const IniEntry &entry);

} // namespace mdash
