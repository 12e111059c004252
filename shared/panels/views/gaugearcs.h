#pragma once

#include "panels/fields/viewvalue.h"

namespace mdash {

[[nodiscard]] view::GaugeStyle readGaugeStyle(const JsonValue &options);

/// Reads an option that Grafana 13 switches on by default, but off for the gauges of earlier versions, which have no shape.
[[nodiscard]] inline bool isGaugeEffectOn(const JsonValue &option, const JsonValue &options)
{
    return option.boolean(options["shape"].isString());
}

/// The track and the bar of @p item, which has its range and ratio. @p display shows its field.
[[nodiscard]] std::vector<view::GaugeArc> gaugeArcsOf(const view::StatItem &item, const ValueDisplay &display, const JsonValue &options);

} // namespace mdash
