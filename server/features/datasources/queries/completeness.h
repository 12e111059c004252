#pragma once

#include "features/datasources/queries/datasourcequery.h"

namespace mdash {

// A result is incomplete if its data source reports missing data. A backend says so with missingDataNotice(). Panels show that notice, and
// for rules it becomes an error.

/// In jsonData, or in the model of a query.
inline constexpr char allowPartialResultsFlag[] = "allowPartialResults";

[[nodiscard]] UserText missingDataNotice(const UserText &reason);
/// A warning of a Prometheus-compatible API, as a missingDataNotice() if that is what it means.
[[nodiscard]] UserText noticeOfWarning(const QString &warning);
/// Whether @p message contains the English text of a missingDataNotice().
[[nodiscard]] bool mentionsMissingData(std::string_view message);

/// True for the queries of rules, unless the query, the data source or one of its URL parameters allows partial results.
[[nodiscard]] bool refusesPartialResult(const DataSourceSettings &source, const DataQuery &query);
/// The URL parameter that asks @p source for a complete result. Empty if none is known, since some services reject unknown ones.
[[nodiscard]] std::string_view completeResultParameter(const DataSourceSettings &source, const DataQuery &query);

/// If @p result is incomplete, or a refusal to return an incomplete one, replaces it with an error for which isIncomplete() is true.
void requireComplete(QueryResult &result);
[[nodiscard]] bool isIncomplete(const Error &error);

} // namespace mdash
