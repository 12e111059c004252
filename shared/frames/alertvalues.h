#pragma once

#include "frames/frame.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// The result of one query or expression of a rule for an instance.
struct AlertValue
{
    std::string refId;
    Labels labels;
    std::optional<double> value;
    std::optional<std::string> metric{}; // of a series that matched a classic condition
};
using AlertValues = std::vector<AlertValue>;

/// Every alert of a Prometheus rule has the value 1 under this refId, as in Grafana.
inline constexpr char prometheusMathRefId[] = "prometheus_math";

/// Formats a value for display: `3`, `0.25`, `1e+21`, `NaN`, or `null` for no value.
[[nodiscard]] std::string valueText(const std::optional<double> &value);
/// `[ var='B' labels={host=a} value=3 ], [ var='C' labels={host=a} value=1 ]`: what AlertInstance::value holds.
[[nodiscard]] std::string writeAlertValues(const AlertValues &values);
/// The numbers in such a text, by refId. Omits `null`.
[[nodiscard]] std::map<std::string, double> readAlertValues(std::string_view text);

} // namespace mdash
