#pragma once

#include "base/json.h"
#include "frames/frame.h"

namespace mdash {

/// A series whose name is its query text, and the alias that visitors see instead.
struct HiddenName
{
    std::string name, alias;
};
using HiddenNames = std::vector<HiddenName>;

/// Returns @p text with each of @p names replaced by its alias.
[[nodiscard]] std::string withAliases(std::string text, const HiddenNames &names);

/// Rewrites the panel JSON @p style so that its options, overrides and transformations apply to the aliases as they did to @p names. This
/// includes regular expressions.
[[nodiscard]] std::string styleWithAliases(const JsonValue &style, HiddenNames names);

} // namespace mdash
