#pragma once

#include "features/identity/people/signinpolicy.h"
#include "features/signin/settings/methodsettings.h"
#include "features/signin/settings/signinsettingsstore.h"
#include "platform/config/settings.h"

namespace mdash {

/// The keys of @p provider. Empty if it is not a sign-in method.
[[nodiscard]] std::vector<SettingKey> signInKeysOf(const Settings &file, const QString &provider);

/// The built-in providers, and the additional ones of the file and the database.
[[nodiscard]] QStringList signInProvidersOf(const Settings &file, const StoredMethods &stored);

/// The value does not exist if nothing readable is stored.
[[nodiscard]] JsonValue storedFieldsOf(const StoredMethods &stored, const QString &provider);
/// A stored value as it would be written in the file.
[[nodiscard]] QString settingTextOf(const JsonValue &value);

/// The checked settings of @p provider. The fields of @p stored override those of @p file.
[[nodiscard]] MethodSettings methodSettingsOf(const Settings &file, const QString &provider, const JsonValue &stored = {});
[[nodiscard]] SignInSettings signInSettingsOf(const Settings &file, const StoredMethods &stored);

[[nodiscard]] SignInPolicy signInPolicyOf(const Settings &file, const SignInSettings &settings);

} // namespace mdash
