#include "frames/alertvalues.h"

#include <array>
#include <charconv>
#include <cmath>

namespace mdash {
namespace {

constexpr std::string_view valueBegin = "[ var='", valueNameEnd = "' labels={", valueNumberBegin = " value=", valueEnd = " ]";
constexpr std::string_view valueMetricBegin = "' metric='";

} // namespace

std::string valueText(const std::optional<double> &value)
{
    if (!value)
        return "null";
    if (!std::isfinite(*value))
        return std::isnan(*value) ? "NaN" : *value > 0 ? "+Inf" : "-Inf";
    const double size = std::abs(*value);
    const bool isPlain = size == 0 || (size >= 1e-6 && size < 1e21);
    std::array<char, 64> text{};
    const auto end =
        std::to_chars(text.data(), text.data() + text.size(), *value, isPlain ? std::chars_format::fixed : std::chars_format::scientific)
            .ptr;
    return {text.data(), end};
}

std::string writeAlertValues(const AlertValues &values)
{
    std::string text;
    for (const AlertValue &one : values) {
        text.append(text.empty() ? "" : ", ").append(valueBegin).append(one.refId);
        if (one.metric)
            text.append(valueMetricBegin).append(*one.metric);
        text.append(valueNameEnd);
        bool isFirst = true;
        for (const auto &[name, value] : one.labels) {
            text.append(std::exchange(isFirst, false) ? "" : ", ").append(name).append("=").append(value);
        }
        text.append("}").append(valueNumberBegin).append(valueText(one.value)).append(valueEnd);
    }
    return text;
}

std::map<std::string, double> readAlertValues(std::string_view text)
{
    std::map<std::string, double> values;
    const std::string between = std::string(valueEnd) + ", " + std::string(valueBegin);
    while (text.starts_with(valueBegin)) {
        const std::string_view one = text.substr(0, text.find(between));
        text.remove_prefix(std::min(text.size(), one.size() + between.size() - valueBegin.size()));
        const std::size_t name = std::min(one.find(valueNameEnd), one.find(valueMetricBegin)), value = one.rfind(valueNumberBegin);
        if (name == one.npos || value == one.npos)
            break;
        const std::string_view digits =
            one.substr(value + valueNumberBegin.size() + (one.substr(value + valueNumberBegin.size()).starts_with('+') ? 1 : 0));
        double number = 0;
        if (std::from_chars(digits.data(), digits.data() + digits.size(), number).ec == std::errc())
            values.emplace(one.substr(valueBegin.size(), name - valueBegin.size()), number);
    }
    return values;
}

} // namespace mdash
