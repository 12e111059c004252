#pragma once

#include "base/clock.h"

#include <string>

namespace mdash {

/// As Prometheus and the alerting APIs of Grafana write a duration: `1d`, `1d12h`, and `2w` or `1y` where that leaves no rest.
[[nodiscard]] std::string formatPrometheusDuration(Millis duration);

} // namespace mdash
