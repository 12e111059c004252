#pragma once

#include "panels/queries/promqltokens.h"

#include <optional>

namespace mdash {

/// A series selector, by the indexes of its tokens.
struct PromQlSelector
{
    std::optional<std::size_t> name; // of the metric, before the braces
    std::size_t open = 0, close = 0; // the braces; `close` lies beyond the last token if they are not closed

    [[nodiscard]] bool hasBraces() const { return close > open; }
};

/// The selectors of a PromQL or MetricsQL query, which is not validated. An unknown word counts as a metric.
[[nodiscard]] std::vector<PromQlSelector> selectorsOf(const PromQlTokens &tokens);

} // namespace mdash
