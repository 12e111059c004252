#pragma once

#include "base/clock.h"

#include <string>

namespace mdash {

/// Formats a duration like Prometheus and Grafana's alerting APIs: `1d`, `1d12h`, and `2w` or `1y` only for exact multiples.
[[nodiscard]] std::string formatPrometheusDuration(Millis duration);

} // namespace mdash
