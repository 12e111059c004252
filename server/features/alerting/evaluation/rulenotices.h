#pragma once

#include "features/alerting/evaluation/preparedrule.h"

namespace mdash {

/// What an evaluation has to tell the rule's author besides its result: the warnings of its queries and expressions, and the query that
/// has left a classic condition without data. Empty if there is nothing.
[[nodiscard]] UserText noticesOf(const QueryResults &data, const PreparedExpressions::Values &values);

/// Why the series of a table cannot be distinguished, or an empty text.
[[nodiscard]] UserText explainEqualLabels(const QueryResults &data);

} // namespace mdash
