#pragma once

#include "features/datasources/queries/datasourcequery.h"

namespace mdash {

// Estimates the memory use of query results in bytes, and charges it to a budget.

[[nodiscard]] std::size_t sizeOf(const Labels &labels);
[[nodiscard]] std::size_t sizeOf(const Frame &frame);
[[nodiscard]] std::size_t sizeOf(const Frames &frames);
[[nodiscard]] std::size_t sizeOf(const QueryResult &result);
/// The memory needed to parse the data source response @p body, in addition to the body itself.
[[nodiscard]] std::size_t sizeOfParsing(std::string_view body);
/// The size of @p results as JSON.
[[nodiscard]] std::size_t sizeOfJson(const QueryResults &results);

/// Attaches the query's charge to @p result, resized to fit its frames. If that exceeds the budget, the result is replaced by the error.
void chargeResult(QueryResult &result, const MemoryCharge &ofQuery);
/// The budget for further processing of @p results. The results count towards it.
[[nodiscard]] MemoryBudget budgetAfter(const QueryResults &results, MemoryBudget::Owner owner);
/// Whether @p error was caused by a memory budget.
[[nodiscard]] bool isOverBudget(const Error &error);

} // namespace mdash
