#pragma once

#include "panels/fields/viewmacros.h"

namespace mdash {

/// Reads an entry of `config.links` that opens Explore, or comes from a data source or correlation. Null for any other.
[[nodiscard]] std::shared_ptr<const LinkRule> readLinkRule(const JsonValue &link);

/// Resolves @p link, which has a rule, for the row that @p row is the scope of. Empty if the row lacks a value that the link needs, or
/// the viewer may not follow it.
[[nodiscard]] std::optional<view::Link> resolveLinkRule(const LinkTemplate &link, const RowMacros &macros, const Scope &row,
                                                        const ViewContext &context);

/// The links of all fields that have a value in @p row.
[[nodiscard]] view::Links linksOfRow(const PanelFrame &frame, std::size_t row, const ViewContext &context);

/// A link that runs @p query over the range of @p context. The variables of @p values are escaped like a viewer's input.
[[nodiscard]] view::Link linkToExplore(const std::string &sourceUid, const std::string &query, const Scope &values,
                                       const ViewContext &context);

} // namespace mdash
