#pragma once

#include "base/regex.h"
#include "panels/fields/viewmacros.h"

namespace mdash {

/// A correlation's `logfmt` or `regex` transformation, which takes variables from the text of a field.
struct LinkTransformation
{
    std::string field; // empty: the field that has the link
    std::string variable; // for a pattern without named groups; empty: the name of the field that has the link
    std::optional<Regex> pattern; // absent: logfmt
    std::vector<std::string> groups; // the named ones
};

[[nodiscard]] Result<LinkTransformation> readLinkTransformation(const JsonValue &json);

/// The values that a link can name directly: the labels and fields of the row, and what @p transformations take from them.
[[nodiscard]] Labels linkVariables(const RowMacros &macros, const std::vector<LinkTransformation> &transformations);

/// The unformatted value in @p row. Empty for null.
[[nodiscard]] std::string rawCellText(const PanelField &field, std::size_t row);

/// Reads `a=1 b="two words"`. Returns false if @p text has anything else too.
bool addLogfmtVariables(std::string_view text, Labels &variables);

} // namespace mdash
