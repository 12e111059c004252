#pragma once

#include "features/alerting/templates/templaterun.h"

#include <limits>

namespace mdash::tmpl {

/// What a function is called with. Its getters throw Failure for an argument that is absent or of another kind.
struct Call
{
    Run &run;
    std::string_view name;
    std::span<const Value> values;

    [[noreturn]] void refuse(const std::string &expected, const std::string &got) const;
    [[nodiscard]] const Value &at(std::size_t place) const;
    /// Anything, as it is printed.
    [[nodiscard]] std::string text(std::size_t place) const { return textOf(at(place)); }
    [[nodiscard]] std::string textOf(const Value &value) const;
    [[nodiscard]] double number(std::size_t place) const;
    [[nodiscard]] const Time &time(std::size_t place) const;
    /// @p time in the zone that the argument at @p place names.
    [[nodiscard]] Time inZone(std::size_t place, const Time &time) const;
    [[nodiscard]] std::string joined(const Collection &list, const std::string &separator) const;
    /// Costs the steps of going through it. What is missing is empty.
    [[nodiscard]] const Collection &collection(std::size_t place) const;
};

struct Function
{
    static constexpr std::size_t any = std::numeric_limits<std::size_t>::max();

    std::string_view name;
    std::size_t least = 0, most = 0; // arguments
    Value (*apply)(const Call &) = nullptr;
};

/// Null if there is none of that name.
[[nodiscard]] const Function *findFunction(std::string_view name);

// The tables that it looks in, besides that of the language's own functions.
[[nodiscard]] std::span<const Function> textFunctions();
[[nodiscard]] std::span<const Function> urlFunctions();
[[nodiscard]] std::span<const Function> numberFunctions();
[[nodiscard]] std::span<const Function> collectionFunctions();

/// As Go's Sprint, which puts a space between two arguments that are no texts, or as Sprintln.
[[nodiscard]] std::string allPrinted(const Call &call, bool isSpaced = false);
/// For text and attributes of HTML.
[[nodiscard]] std::string escapedHtml(std::string_view text);

} // namespace mdash::tmpl
