#pragma once

#include "api/reports.h"
#include "base/clock.h"
#include "base/json.h"

namespace mdash {

/// InvalidInput: `field is "value": expected …`.
[[nodiscard]] tl::unexpected<Error> invalidReportField(const QString &field, const QString &value, const UserText &expected);

/// Fails with InvalidInput for a malformed body, and for unsupported fields of Grafana's API.
[[nodiscard]] Result<ReportDefinition> readReportDefinition(const JsonDocument &body);

/// Returns @p given with defaults applied, as it is stored. Fails with InvalidInput, naming the field. Does not look up the dashboard.
[[nodiscard]] Result<ReportDefinition> checkedReport(ReportDefinition given, TimePoint now);

/// The addresses in @p list, comma-separated. Fails with InvalidInput, naming @p field, if there is none or one is invalid.
[[nodiscard]] Result<QString> checkedRecipients(const QString &field, const QString &list);

} // namespace mdash
