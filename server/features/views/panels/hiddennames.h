#pragma once

#include "base/json.h"
#include "frames/frame.h"

namespace mdash {

/// A series that is named by its query, and the name that visitors see instead.
struct HiddenName
{
    std::string name, alias;
};
using HiddenNames = std::vector<HiddenName>;

/// @p text with the alias wherever it has one of @p names.
[[nodiscard]] std::string withAliases(std::string text, const HiddenNames &names);

/// @p look, a panel's JSON object, rewritten so that its options, overrides and transformations do to the aliases what they did to
/// @p names. That includes regular expressions.
[[nodiscard]] std::string lookWithAliases(const JsonValue &look, HiddenNames names);

} // namespace mdash
