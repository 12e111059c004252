#pragma once

#include "base/error.h"
#include "panels/variables/interpolate.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// One condition of an ad-hoc filter variable.
struct LabelFilter
{
    std::string label;
    std::string operation;           // = != =~ !~, and =| !=| for one of several values
    std::vector<std::string> values; // one, but for =| and !=|
    friend bool operator==(const LabelFilter &, const LabelFilter &) = default;
};

/// `label|operator|value` as addresses have it, where `__gfp__` stands for a bar within a part. nullopt if it is no filter.
[[nodiscard]] std::optional<LabelFilter> readLabelFilter(std::string_view text);
[[nodiscard]] std::string writeLabelFilter(const LabelFilter &filter);
/// `job = api`, for people.
[[nodiscard]] std::string describeLabelFilter(const LabelFilter &filter);

/// A name that needs no quotes.
[[nodiscard]] bool isLabelName(std::string_view text);
/// Also a name such as `service.name`: any text without double quotes, backslashes and control characters, except only dots.
[[nodiscard]] bool isUtf8LabelName(std::string_view text);
/// @p label, in quotes if PromQL needs them.
[[nodiscard]] std::string labelInQuery(const std::string &label);

/// @p query with a matcher for each of @p filters in every selector, or in LogQL after the parser. Labels are checked, values
/// quoted. For PromQl and LogQl. Fails with InvalidInput for a label or operator that the language does not have.
[[nodiscard]] Result<std::string> withLabelFilters(std::string_view query, const std::vector<LabelFilter> &filters, QueryLanguage language);

} // namespace mdash
