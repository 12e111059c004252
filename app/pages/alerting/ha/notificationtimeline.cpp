#include "pages/alerting/ha/notificationtimeline.h"

#include "languages/servertexts.h"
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

/// By time. Steps with the same time stay in the order in which they were added.
using TimelineSteps = std::multimap<qint64, Fact>;

void addTimelineStep(TimelineSteps &steps, qint64 time, const Cell &cell)
{
    steps.emplace(time, Fact{timeText(time), cell});
}

/// With seconds, so that the waits add up to their total.
QString waitText(qint64 ms)
{
    const qint64 seconds = ms / 1'000;
    return seconds < 60 || seconds >= 3'600 ? durationText(ms) : TimelineTexts::tr("%1 min %2 s").arg(seconds / 60).arg(seconds % 60);
}

Cell waitCell(const NotificationWait &wait)
{
    return {u"%1 · %2"_s.arg(waitText(wait.to - wait.from), serverText(wait.message)),
            {},
            wait.reason == "unexplained"_L1 ? State::Unknown : State::Planned};
}

void addWaitSteps(TimelineSteps &steps, const NotificationDetails &message)
{
    constexpr std::size_t maxWaits = 200; // a flapping inhibitor can cause thousands
    const std::vector<NotificationWait> &waits = message.waits;
    if (!waits.empty() && !message.waitingAlert.empty() && message.notification.firing + message.notification.resolved > 1) {
        const QString labels = distinctLabelsOf({.labels = message.waitingAlert}, message.alerts).join(u", "_s);
        steps.emplace(0, Fact{{}, {TimelineTexts::tr("The waits are those of the alert %1.").arg(labels), {}}});
    }
    for (std::size_t i = 0; i < std::min(waits.size(), maxWaits); ++i)
        addTimelineStep(steps, waits[i].from, waitCell(waits[i]));
    if (waits.size() > maxWaits)
        addTimelineStep(
            steps, waits[maxWaits].from,
            waitCell({waits[maxWaits].from, waits.back().to, {}, TimelineTexts::tr("More waits: %1").arg(waits.size() - maxWaits)}));
}

TimelineSteps notifiedAlertSteps(const NotificationDetails &message)
{
    constexpr std::size_t maxAlerts = 10;
    const auto timeOf = [](const NotifiedAlert &alert) { return alert.resolvedAt.value_or(alert.startsAt); };
    std::vector<NotifiedAlert> alerts = message.alerts;
    std::ranges::stable_sort(alerts, {}, timeOf);
    alerts.resize(std::min(alerts.size(), maxAlerts));
    TimelineSteps steps;
    for (const NotifiedAlert &alert : alerts) {
        addTimelineStep(steps, timeOf(alert), notificationKindCell(alert.resolvedAt ? u"resolved"_s : u"firing"_s));
        steps.emplace(timeOf(alert), Fact{{}, chipCell(distinctLabelsOf(alert, message.alerts))});
    }
    if (const qint64 more = message.notification.firing + message.notification.resolved - std::ssize(alerts); more > 0 && !alerts.empty())
        steps.emplace(timeOf(alerts.back()), Fact{{}, {TimelineTexts::tr("More alerts: %1").arg(more), {}}});
    return steps;
}

} // namespace

std::vector<Fact> notificationTimeline(const NotificationDetails &message, std::size_t maxAttempts)
{
    const NotificationEntry &entry = message.notification;
    TimelineSteps steps = notifiedAlertSteps(message);
    addTimelineStep(steps, entry.decidedAt,
                    {TimelineTexts::tr("Queued for %1 (%2)").arg(entry.receiver, integrationText(entry)), {}, State::Info});
    int number = 0;
    for (std::size_t left = message.attempts.size(); const NotificationAttempt &attempt : message.attempts) {
        number += attempt.outcome == "settled"_L1 ? 0 : 1;
        if (left-- <= maxAttempts)
            addTimelineStep(steps, attempt.endedAt.value_or(attempt.armedAt.value_or(entry.decidedAt)), attemptCell(attempt, number));
    }
    addWaitSteps(steps, message);
    std::vector<Fact> facts;
    std::ranges::transform(steps, std::back_inserter(facts), &TimelineSteps::value_type::second);
    return facts;
}

Cell totalWaitCell(const NotificationDetails &message)
{
    return {message.waits.empty() ? QString() : waitText(message.waits.back().to - message.waits.front().from), {}};
}

std::vector<Fact> waitTotalFacts(const NotificationDetails &message)
{
    std::vector<Fact> facts;
    for (const auto &[duration, reason, text] : message.waitTotals) {
        if (duration < message.waitTotals.front().durationMs / 20) // the timeline has these
            break;
        facts.push_back({facts.empty() ? TimelineTexts::tr("By cause") : QString(), waitCell({0, duration, reason, text})});
        facts.back().value.series = static_cast<int>(facts.size()) - 1;
    }
    return facts;
}

std::vector<LaneChart::Band> waitTotalBands(const NotificationDetails &message)
{
    std::vector<LaneChart::Band> bands;
    for (const auto &[duration, reason, text] : message.waitTotals) {
        const qint64 from = bands.empty() ? 0 : bands.back().to;
        bands.push_back({from, from + duration, waitCell({0, duration, reason, text})});
        bands.back().state.series = static_cast<int>(bands.size()) - 1;
    }
    return bands;
}

} // namespace mdash::console
