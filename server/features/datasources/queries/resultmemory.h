#pragma once

#include "features/queries/datasourcequery.h"

namespace mdash {

// Estimates of the memory that query results take, in bytes, and how they are charged to a budget.

[[nodiscard]] std::size_t sizeOf(const Labels &labels);
[[nodiscard]] std::size_t sizeOf(const Frame &frame);
[[nodiscard]] std::size_t sizeOf(const Frames &frames);
[[nodiscard]] std::size_t sizeOf(const QueryResult &result);
/// What parsing the response @p body of a data source needs beside the body itself.
[[nodiscard]] std::size_t sizeOfParsing(std::string_view body);
/// Of @p results written as JSON.
[[nodiscard]] std::size_t sizeOfJson(const QueryResults &results);

/// Gives @p result the charge of its query, resized to its frames. Over the budget the result becomes that error.
void chargeResult(QueryResult &result, const MemoryCharge &ofQuery);
/// The budget for further work on @p results, toward which they count.
[[nodiscard]] MemoryBudget budgetAfter(const QueryResults &results, MemoryBudget::Owner owner);
/// Whether a budget caused @p error.
[[nodiscard]] bool isOverBudget(const Error &error);

} // namespace mdash
