#include "pages/alerting/ha/notificationtimeline.h"

#include "models/alertingrows.h"
#include "models/texts.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct TimelineTexts
{
    Q_DECLARE_TR_FUNCTIONS(Delivery)
};

/// Returns the labels that distinguish @p alert from the others in @p all. For a single alert, returns all labels except the rule title and
/// folder.
QStringList distinctLabelsOf(const NotifiedAlert &alert, const std::vector<NotifiedAlert> &all)
{
    QStringList labels;
    for (const auto &label : alert.labels) {
        const auto hasIt = [&label](const NotifiedAlert &other) {
            const auto found = other.labels.find(label.first);
            return found != other.labels.end() && found->second == label.second;
        };
        const bool isOfRule = label.first == "alertname"_L1 || label.first == "grafana_folder"_L1;
        if (all.size() == 1 ? !isOfRule : !std::ranges::all_of(all, hasIt))
            labels.append(label.first + u'=' + label.second);
    }
    return labels;
}

std::vector<Fact> notifiedAlertSteps(const NotificationDetails &message)
{
    constexpr std::size_t maxAlerts = 10;
    const auto timeOf = [](const NotifiedAlert &alert) { return alert.resolvedAt.value_or(alert.startsAt); };
    std::vector<NotifiedAlert> alerts = message.alerts;
    std::ranges::stable_sort(alerts, {}, timeOf);
    alerts.resize(std::min(alerts.size(), maxAlerts));
    std::vector<Fact> steps;
    for (const NotifiedAlert &alert : alerts) {
        steps.push_back({timeText(timeOf(alert)), notificationKindCell(alert.resolvedAt ? u"resolved"_s : u"firing"_s)});
        steps.push_back({{}, chipCell(distinctLabelsOf(alert, message.alerts))});
    }
    if (const qint64 more = message.notification.firing + message.notification.resolved - std::ssize(alerts); more > 0 && !alerts.empty())
        steps.push_back({{}, {TimelineTexts::tr("More alerts: %1").arg(more), {}}});
    return steps;
}

} // namespace

std::vector<Fact> notificationTimeline(const NotificationDetails &message, std::size_t maxAttempts)
{
    const NotificationEntry &entry = message.notification;
    std::vector<Fact> steps = notifiedAlertSteps(message);
    steps.push_back({timeText(entry.decidedAt),
                     {TimelineTexts::tr("Queued for %1 (%2)").arg(entry.receiver, integrationText(entry)), {}, State::Info}});
    int number = 0;
    for (std::size_t left = message.attempts.size(); const NotificationAttempt &attempt : message.attempts) {
        number += attempt.outcome == "settled"_L1 ? 0 : 1;
        if (left-- <= maxAttempts)
            steps.push_back({timeText(attempt.armedAt.value_or(attempt.endedAt.value_or(0))), attemptCell(attempt, number)});
    }
    return steps;
}

} // namespace mdash::console
