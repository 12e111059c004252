#pragma once

#include "widgets/chart.h"

#include <map>

namespace mdash::console {

/// Functions that present a chart's content as text and numbers.

/// The point of @p line nearest to @p time. Empty if the line has no points.
[[nodiscard]] std::optional<QPointF> pointNear(const ChartLine &line, double time);
/// Converts the separators in the formatted value @p text to those of the user's locale. Dates such as 24.12.2026 stay unchanged.
[[nodiscard]] QString withLocalSeparators(QString text);
/// Formats @p value in the unit of @p line, or else of the chart. Returns `–` for a gap.
[[nodiscard]] QString chartValueText(const ChartContent &content, const ChartLine &line, double value);
/// Returns @p content without the @p hidden lines. If @p from is before @p to, keeps only the points in that range, plus one on each side.
[[nodiscard]] ChartContent partOfChart(const ChartContent &content, const QSet<QString> &hidden, qint64 from, qint64 to);
/// Describes the time range, and the minimum, maximum and last value of the first lines.
[[nodiscard]] QString chartSummary(const ChartContent &content);
/// The value of each line at each timestamp in the range, or NaN where a line has none.
[[nodiscard]] std::map<qint64, std::vector<double>> chartRows(const ChartContent &content);
/// Exports times in UTC and numbers without units. Names are escaped so that spreadsheets do not treat them as formulas.
[[nodiscard]] QByteArray chartCsv(const ChartContent &content);

} // namespace mdash::console
