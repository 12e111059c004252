#pragma once

#include "features/alerting/routing/integrationdraft.h"
#include "features/alerting/routing/integrationview.h"

namespace mdash {

/// An Alertmanager's configuration with contact points of ours, as `/api/alertmanager/grafana/config/api/v1/alerts` has it.
struct AlertmanagerConfig
{
    NotificationDocument document; // without contact points
    std::vector<std::pair<QString, std::vector<IntegrationDraft>>> contactPoints; // by name
    std::optional<qint64> knownVersion{}; // that was edited
    QStringList warnings; // about its matchers
};

void writeAlertmanagerConfig(JsonWriter &json, const NotificationDocument &document, SettingsView view);
/// The same into an open object, without the version.
void writeAlertmanagerMembers(JsonWriter &json, const NotificationDocument &document, SettingsView view);
/// Fails with InvalidInput that names the member.
[[nodiscard]] Result<AlertmanagerConfig> readAlertmanagerConfig(const JsonValue &object);

/// `[{name, …, time_intervals}]`
void writeMuteTiming(JsonWriter &json, const MuteTiming &timing);
/// Fails with InvalidInput that names the member.
/// Leaves the intervals to checkTimeIntervals(), since those that are stored already need not pass it.
[[nodiscard]] Result<MuteTiming> readMuteTiming(const JsonValue &object, const QString &place = {});

} // namespace mdash
