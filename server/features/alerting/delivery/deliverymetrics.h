#pragma once

#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>

#include <array>

namespace mdash {

struct DeliveryStatus;

/// Metrics of the notifications that this node creates and sends. Thread-safe.
class DeliveryMetrics
{
public:
    explicit DeliveryMetrics(prometheus::Registry &registry);

    /// Sets the cluster-wide totals. Null means unknown and removes their series. Call from one thread only.
    void setUndelivered(const DeliveryStatus *status);

    prometheus::Counter &decided, &superseded, &sent, &failed, &possibleDuplicates, &unknown, &failedPermanently, &fenced;
    prometheus::Counter &takeOvers, &armedTakeOvers; // expired claims taken over, before and after the request body was released
    prometheus::Counter &journalErrors, &flushFailures;
    prometheus::Counter &reconciliation; // notifications repaired from the journal
    prometheus::Gauge &open, &oldestPending;
    prometheus::Histogram &decideToSent;

private:
    DeliveryMetrics(prometheus::Registry &registry, prometheus::Family<prometheus::Counter> &takeOverFamily);

    const std::array<prometheus::Family<prometheus::Gauge> *, 4> m_undelivered; // pending, overdue, failed, oldest
    std::array<prometheus::Gauge *, 4> m_series{}; // one of each family, or null
};

} // namespace mdash
