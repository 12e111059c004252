#pragma once

#include "platform/config/confignotice.h"
#include "platform/config/settings.h"

namespace mdash {

/// Whether @p variable, as returned by settingVariable(), is a setting of Grafana whose absence here has known consequences.
[[nodiscard]] bool isUnsupportedSetting(const QString &variable);

/// Whether the declared @p key restricts access.
[[nodiscard]] bool isRestrictionKey(const QString &key);
/// Whether an unknown setting was probably meant to restrict access.
[[nodiscard]] bool resemblesRestriction(const IgnoredSetting &setting);

/// One notice for each function or protection that @p settings ask for and do not get. Sign-in methods report their own sections.
[[nodiscard]] ConfigNotices unsupportedSettingNotices(const Settings &settings);

/// Whether @p section configures an external sign-in method.
[[nodiscard]] bool isSignInMethodSection(const SettingKeys &keys, const QString &section);

} // namespace mdash
