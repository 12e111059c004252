#include "features/alerting/delivery/deliverymetrics.h"

#include "api/alerting/deliverystatus.h"

namespace mdash {
namespace {

prometheus::Counter &notifyCounter(prometheus::Registry &registry, const char *name, const char *help)
{
    return prometheus::BuildCounter().Name(name).Help(help).Register(registry).Add({});
}

prometheus::Family<prometheus::Gauge> *notifyGauges(prometheus::Registry &registry, const char *name, const char *help)
{
    return &prometheus::BuildGauge().Name(name).Help(help).Register(registry);
}

prometheus::Gauge &notifyGauge(prometheus::Registry &registry, const char *name, const char *help)
{
    return notifyGauges(registry, name, help)->Add({});
}

} // namespace

DeliveryMetrics::DeliveryMetrics(prometheus::Registry &registry)
    : DeliveryMetrics(registry, prometheus::BuildCounter()
                                    .Name("md_notify_takeovers_total")
                                    .Help("Notifications taken over from a node that did not finish in time; armed: that node may "
                                          "have sent them.")
                                    .Register(registry))
{}

DeliveryMetrics::DeliveryMetrics(prometheus::Registry &registry, prometheus::Family<prometheus::Counter> &takeOverFamily)
    : decided(notifyCounter(registry, "md_notify_decided_total", "Notifications created by this node.")),
      superseded(notifyCounter(registry, "md_notify_superseded_total", "Notifications replaced by a newer one before they were sent.")),
      sent(notifyCounter(registry, "md_notify_sent_total", "Notifications delivered by this node.")),
      failed(notifyCounter(registry, "md_notify_failed_total", "Failed delivery attempts.")),
      possibleDuplicates(notifyCounter(registry, "md_notify_repeat_possible_total",
                                       "Notifications retried after an attempt with unknown delivery status (possible duplicates).")),
      unknown(notifyCounter(registry, "md_notify_unknown_total", "Notifications with unknown delivery status that are not retried.")),
      failedPermanently(notifyCounter(registry, "md_notify_dead_total", "Notifications that failed permanently.")),
      fenced(notifyCounter(registry, "md_notify_fenced_total", "Delivery results received after another node took over the notification.")),
      takeOvers(takeOverFamily.Add({{"armed", "false"}})), armedTakeOvers(takeOverFamily.Add({{"armed", "true"}})),
      journalErrors(notifyCounter(registry, "md_notify_journal_errors_total", "Failed writes to the delivery journal on disk.")),
      flushFailures(notifyCounter(registry, "md_notify_flush_failures_total", "Alert group flushes that failed and were postponed.")),
      reconciliation(
          notifyCounter(registry, "md_notify_repaired_total", "Notifications that the database lost and this node's journal restored.")),
      open(notifyGauge(registry, "md_notify_open", "Notifications that this node is currently sending.")),
      oldestPending(notifyGauge(registry, "md_notify_oldest_pending_seconds", "Delay of the most overdue alert group flush, in seconds.")),
      decideToSent(prometheus::BuildHistogram()
                       .Name("md_notify_decide_to_sent_seconds")
                       .Help("Time from creating a notification to the receiver's response, in seconds.")
                       .Register(registry)
                       .Add({}, prometheus::Histogram::BucketBoundaries{0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300})),
      m_undelivered{
          notifyGauges(registry, "md_notifications_pending", "Notifications in the cluster that are queued or being sent."),
          notifyGauges(registry, "md_notifications_overdue",
                       "Pending notifications that had a failed attempt or have waited over a minute."),
          notifyGauges(registry, "md_notifications_failed",
                       "Failed notifications that were not retried, dismissed or followed by a delivery."),
          notifyGauges(registry, "md_notifications_oldest_pending_seconds", "Age of the oldest pending notification, in seconds.")}
{}

void DeliveryMetrics::setUndelivered(const DeliveryStatus *status)
{
    if (!status) {
        for (std::size_t i = 0; i < m_series.size(); ++i) {
            if (m_series[i])
                m_undelivered[i]->Remove(std::exchange(m_series[i], nullptr));
        }
        return;
    }
    const std::array values{status->pending, status->overdue, status->failed, status->oldestPendingSeconds};
    for (std::size_t i = 0; i < m_series.size(); ++i) {
        m_series[i] = &m_undelivered[i]->Add({});
        m_series[i]->Set(static_cast<double>(values[i]));
    }
}

} // namespace mdash
