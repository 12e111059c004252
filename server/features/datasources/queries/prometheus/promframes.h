#pragma once

#include "features/datasources/queries/prometheus/promanswer.h"
#include "features/datasources/queries/prometheus/promtarget.h"

namespace mdash {

/// Marks the instant frames of a query of the type Both, in panels.
inline constexpr std::string_view instantRefIdSuffix = "-Instant";

/// @p text with each `{{ label }}` replaced.
[[nodiscard]] std::string withLabelValues(std::string_view text, const Labels &metric);
/// Series name by its legend format; empty = the reader derives it from the labels.
[[nodiscard]] std::string promSeriesName(const Labels &metric, const PromTarget &target);
/// `name{a="b", c="d"}`, labels sorted, values quoted.
[[nodiscard]] std::string promMetricText(const Labels &metric);

/// One frame a series, sample or scalar; native histograms as heatmap cells; exemplars as one frame.
[[nodiscard]] Frames promFrames(PromAnswer answer, const PromTarget &target);

// For panels. API clients and alert rules get the frames of promFrames().

enum class LabelColumns { InOrderFound, Sorted };

/// `format: table`: the rows of all frames as one frame, ordered by time, with a column for every label. @p valueName is the name of the
/// number column ("Value", or "Value #A" when several tables stand side by side).
[[nodiscard]] Frames promTable(const Frames &frames, const std::string &valueName, LabelColumns order = LabelColumns::InOrderFound);
/// `format: heatmap`: one frame for each histogram, with a field for each bucket, sorted by `le`, less the bucket below it.
/// Frames without `le` stay as they are.
[[nodiscard]] Frames promHeatmap(const Frames &frames);
/// Names series as Grafana does: the frame has no name, the value field is named by its metric, and the legend `__auto` shows the labels
/// that differ between the series.
void namePromSeries(Frames &frames, std::string_view legendFormat);

} // namespace mdash
