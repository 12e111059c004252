#pragma once

#include "base/json.h"

#include <optional>

namespace mdash {

/// A path of names, indexes and wildcards, as JSONPath, JSONata and GJSON write it: `$.a[0].b`, `a.0.b`, `a[*]['b.c']`, `a.#.b`.
class PlainPath
{
public:
    /// Nothing for filters, functions, slices and recursive descent.
    [[nodiscard]] static std::optional<PlainPath> parse(std::string_view text);
    [[nodiscard]] static PlainPath ofName(std::string_view name);

    /// All matches. With @p entersLists, a name applies to each element of a list, as in JSONata.
    /// With @p keepsMissing, an object that lacks a name gives a value that does not exist.
    [[nodiscard]] std::vector<JsonValue> select(const JsonValue &root, bool entersLists = false, bool keepsMissing = false) const;
    /// Whether a name matches nothing for another reason than an empty list before it.
    [[nodiscard]] bool isMissingIn(const JsonValue &root, bool entersLists) const;
    [[nodiscard]] std::string lastName() const { return m_steps.empty() ? "$" : m_steps.back().value_or("*"); }
    [[nodiscard]] bool hasWildcard() const;

private:
    std::vector<std::optional<std::string>> m_steps; // nothing is a wildcard
};

} // namespace mdash
