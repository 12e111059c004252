#pragma once

#include "base/json.h"
#include "features/alerting/routing/notificationdocument.h"

#include <QStringList>

#include <set>

namespace mdash {

struct Principal;

/// How much of an integration's settings is shown. Secrets are never shown.
enum class SettingsView {
    Whole,
    Editor, // without proxy credentials; like Reader if the integration is provisioned
    Export, // only the harmless parts of private settings: see privatesettings.h
    Reader, // also without unknown settings
};
[[nodiscard]] SettingsView settingsViewOf(const Principal &caller);

/// The names of the encrypted secrets, and of any that are still among the settings.
[[nodiscard]] std::set<std::string> secretNamesOf(const StoredIntegration &integration);
/// JSON without the secrets.
[[nodiscard]] std::string shownSettings(const StoredIntegration &integration, SettingsView view);
/// The same with `[REDACTED]` for each secret.
[[nodiscard]] std::string redactedSettings(const StoredIntegration &integration, SettingsView view);

/// Warns about what is stored but has no effect: an unsupported type, or else unknown settings.
[[nodiscard]] UserTextList integrationWarnings(const StoredIntegration &integration);
/// Empty if an integration of @p point can send, if it is empty on purpose, or if it has only the placeholder: see findPlaceholderUse().
[[nodiscard]] UserText whyNobodyIsNotified(const StoredContactPoint &point);

} // namespace mdash
