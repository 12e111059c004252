#pragma once

#include "api/alerting/clusteralert.h"
#include "base/epochtime.h"
#include "base/id.h"
#include "frames/frame.h"

#include <QString>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mdash {

enum class AlertState { Normal, Pending, Alerting, NoData, Error, Recovering };

/// Whether @p state causes notifications: Alerting, NoData, Error and Recovering.
[[nodiscard]] constexpr bool isFiringState(AlertState state)
{
    return state != AlertState::Normal && state != AlertState::Pending;
}

/// AlertInstance::ruleUid of alerts that another program posted to the Alertmanager API. No rule can have it.
inline constexpr QLatin1StringView receivedRuleUid("(received)");
/// AlertInstance::ruleUid of the alert DatabaseUnavailable.
inline constexpr QLatin1StringView databaseRuleUid("(database)");

/// A replica of the data source that has seen the condition of an alert true. See replicaverdict.h.
struct AlertWitness
{
    quint32 server = 0; // a ServerId
    bool isTrue = true; // in its last complete result
    int missed = 0; // complete results since then that lack the series; not stored
    int contradicted = 0; // results in a row that were false while another server's was true; not stored
};

/// One label set of a rule and its state: a row of alert_instance. Times are by the database's clock.
struct AlertInstance
{
    OrgId orgId;
    QString ruleUid;
    std::string labelsHash; // 16 hex digits, over all labels
    Labels labels, annotations; // with templates expanded
    AlertState state = AlertState::Normal;
    std::string reason; // "", "NoData", "Error", "MissingSeries", "Paused", "Updated", "RuleDeleted"
    std::string value; // as the API shows it: `[ var='B' labels={} value=1 ]`
    TimePoint startsAt{}; // for notifications: when it started firing
    TimePoint since{}; // when it entered this state
    std::optional<TimePoint> resolvedAt;
    TimePoint lastTick{};
    std::vector<AlertWitness> witnesses{}; // since it was last Normal

    [[nodiscard]] bool isFiring() const { return isFiringState(state); }
    [[nodiscard]] bool isCausedByError() const { return state == AlertState::Error || reason == "Error"; }
};

[[nodiscard]] QString nameOf(AlertState state); // "Normal", "Alerting", …: as stored and as returned by the API
[[nodiscard]] AlertState alertStateOf(QStringView name); // Normal for an unknown name
/// The label alertname, for use in messages.
[[nodiscard]] QString alertNameOf(const Labels &labels);
/// Removes the internal labels, which start with `__`.
[[nodiscard]] Labels withoutInternal(Labels labels);
/// The names of the built-in alerts about a data source that responds.
inline constexpr std::string_view overloadAlertName = "DatasourceOverloaded", incompleteAlertName = "DatasourceIncomplete";
/// AlertInstance::ruleUid of such an alert or, without @p alertName, of the one that reports an unreachable data source.
[[nodiscard]] QString sourceRuleUid(const std::string &sourceUid, std::string_view alertName = {});
[[nodiscard]] bool isSourceRuleUid(const QString &uid);

/// 16 hex digits over all @p labels, the same on every node.
[[nodiscard]] std::string labelsHashOf(const Labels &labels);
/// `{"alertname":"High load"}`: how labels and annotations are stored.
[[nodiscard]] std::string writeLabels(const Labels &labels);
[[nodiscard]] Labels readLabels(std::string_view json);

} // namespace mdash
