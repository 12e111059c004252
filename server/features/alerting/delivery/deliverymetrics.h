#pragma once

#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>

namespace mdash {

/// What a node counts of the messages that it decides and sends. Thread-safe.
class DeliveryMetrics
{
public:
    explicit DeliveryMetrics(prometheus::Registry &registry);

    prometheus::Counter &decided, &superseded, &sent, &failed, &repeatPossible, &unknown, &dead, &fenced;
    prometheus::Counter &takeOvers, &armedTakeOvers; // of messages whose node was late, before and after it let the body go
    prometheus::Counter &journalErrors, &flushFailures;
    prometheus::Gauge &open, &oldestPending;
    prometheus::Histogram &decideToSent;

private:
    DeliveryMetrics(prometheus::Registry &registry, prometheus::Family<prometheus::Counter> &takeOverFamily);
};

} // namespace mdash
