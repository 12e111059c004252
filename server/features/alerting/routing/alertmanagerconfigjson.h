#pragma once

#include "features/alerting/routing/integrationdraft.h"
#include "features/alerting/routing/integrationview.h"

namespace mdash {

/// An Alertmanager configuration with our contact points, in the format of `/api/alertmanager/grafana/config/api/v1/alerts`.
struct AlertmanagerConfig
{
    NotificationDocument document; // without contact points
    std::vector<std::pair<QString, std::vector<IntegrationDraft>>> contactPoints; // by name
    std::optional<qint64> knownVersion{}; // the version that was edited
    UserTextList warnings; // about its matchers
};

void writeAlertmanagerConfig(JsonWriter &json, const NotificationDocument &document, SettingsView view);
/// Writes the same fields into an open object, without the version.
void writeAlertmanagerMembers(JsonWriter &json, const NotificationDocument &document, SettingsView view);
/// Fails with InvalidInput that names the field.
[[nodiscard]] Result<AlertmanagerConfig> readAlertmanagerConfig(const JsonValue &object);

/// `[{name, …, time_intervals}]`
void writeMuteTiming(JsonWriter &json, const MuteTiming &muteTiming);
/// Fails with InvalidInput that names the field. Does not call checkTimeIntervals(), because intervals that are already stored need not
/// pass it.
[[nodiscard]] Result<MuteTiming> readMuteTiming(const JsonValue &object, const QString &place = {});

} // namespace mdash
