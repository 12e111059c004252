#pragma once

#include "base/id.h"
#include "frames/frame.h"

#include <QString>

#include <optional>
#include <string>
#include <string_view>

namespace mdash {

enum class AlertState { Normal, Pending, Alerting, NoData, Error, Recovering };

/// AlertInstance::ruleUid of alerts that another program posted to the Alertmanager API. No rule can have it.
inline constexpr QLatin1StringView receivedRuleUid("(received)");

/// One label set of a rule and how things stand with it: a row of alert_instance. Times are ms of the database's clock.
struct AlertInstance
{
    OrgId orgId;
    QString ruleUid;
    std::string labelsHash; // 16 hex digits, over all labels
    Labels labels, annotations; // with their values put in
    AlertState state = AlertState::Normal;
    std::string reason; // "", "NoData", "Error", "MissingSeries", "Paused", "Updated", "RuleDeleted"
    std::string value; // as the API shows it: `[ var='B' labels={} value=1 ]`
    qint64 startsAt = 0; // of what is told: when it began to fire
    qint64 since = 0; // in this state
    std::optional<qint64> resolvedAt;
    qint64 lastTick = 0;

    /// Whether people are told of it: Alerting, NoData and Error; Recovering too.
    [[nodiscard]] bool isFiring() const { return state != AlertState::Normal && state != AlertState::Pending; }
};

[[nodiscard]] QString nameOf(AlertState state); // "Normal", "Alerting", …: as stored and as the API says it
[[nodiscard]] AlertState alertStateOf(QStringView name); // Normal for what is no name
/// The label alertname, for sentences.
[[nodiscard]] QString alertNameOf(const Labels &labels);
/// Without those that begin with `__`, which are ours.
[[nodiscard]] Labels withoutInternal(Labels labels);
/// AlertInstance::ruleUid of the alert which says that a data source does not answer.
[[nodiscard]] QString sourceRuleUid(const std::string &sourceUid);

/// 16 hex digits, equal on each node. Made from all of @p labels.
[[nodiscard]] std::string labelsHashOf(const Labels &labels);
/// `{"alertname":"High load"}`: how labels and annotations are stored.
[[nodiscard]] std::string writeLabels(const Labels &labels);
[[nodiscard]] Labels readLabels(std::string_view json);

} // namespace mdash
