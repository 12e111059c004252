#pragma once

#include "base/error.h"
#include "panels/variables/reference.h"
#include "panels/variables/scope.h"

namespace mdash {

/// A variable in a text with C-like strings, while that text is being written.
struct VariableSite
{
    const Reference &reference;
    const ScopeValue &value;
    const Scope &scope;
    std::string &before; // what has been written
    std::string_view &after; // what is still to be read
    char quote; // that of the open string, `#` in a comment, or 0
    bool isAfterPipe;

    /// In the reference's own format, if it has one.
    [[nodiscard]] std::string formatted(std::string_view defaultFormat) const;
    /// @p text as a part of the open string. Nothing if it could end that string.
    [[nodiscard]] std::optional<std::string> inString(std::string_view text) const;
};

/// Returns the text for a variable, or nothing if its value must not stand there.
using VariableWriter = std::optional<std::string> (*)(const VariableSite &);

/// @p quotes are the characters that open a string, and `#` if that opens a comment. Fails as interpolateQuery() does.
[[nodiscard]] Result<std::string> writeVariables(std::string_view text, const Scope &scope, std::string_view quotes, VariableWriter write);

/// In double quotes, with JSON's escapes, which Go's strings have too.
[[nodiscard]] std::string doubleQuoted(std::string_view text);

} // namespace mdash
