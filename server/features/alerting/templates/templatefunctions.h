#pragma once

#include "features/alerting/templates/templaterun.h"

#include <limits>

namespace mdash::tmpl {

/// The arguments of a function call. The getters throw Failure if an argument is absent or has the wrong type.
struct Call
{
    Run &run;
    std::string_view name;
    std::span<const Value> values;

    [[noreturn]] void reject(const UserText &expected, const UserText &got) const;
    [[nodiscard]] const Value &at(std::size_t position) const;
    /// Any value, in its printed form.
    [[nodiscard]] std::string text(std::size_t position) const { return textOf(at(position)); }
    [[nodiscard]] std::string textOf(const Value &value) const;
    [[nodiscard]] MarkedText markedText(std::size_t position) const { return {text(position), at(position).origins}; }
    /// @p time in the layout that the first argument gives.
    [[nodiscard]] Value formatted(const Time &time) const;
    [[nodiscard]] double number(std::size_t position) const;
    [[nodiscard]] const Time &time(std::size_t position) const;
    /// @p time in the zone named by the given argument.
    [[nodiscard]] Time inZone(std::size_t position, const Time &time) const;
    /// The first argument is the separator.
    [[nodiscard]] Value joined(const Collection &list) const;
    /// Charges the steps for iterating over it. A missing value is an empty collection.
    [[nodiscard]] const Collection &collection(std::size_t position) const;
};

struct Function
{
    static constexpr std::size_t any = std::numeric_limits<std::size_t>::max();

    std::string_view name;
    std::size_t minimum = 0, limit = 0; // arguments
    Value (*apply)(const Call &) = nullptr;
};

/// Null if there is none of that name.
[[nodiscard]] const Function *findFunction(std::string_view name);

// The tables that findFunction() searches in addition to the built-in functions.
[[nodiscard]] std::span<const Function> textFunctions();
[[nodiscard]] std::span<const Function> urlFunctions();
[[nodiscard]] std::span<const Function> numberFunctions();
[[nodiscard]] std::span<const Function> collectionFunctions();

/// Like Go's Sprint, which puts a space between two non-string arguments, or like Sprintln.
[[nodiscard]] MarkedText allPrinted(const Call &call, bool isLine = false);
/// For HTML text and attributes.
[[nodiscard]] std::string escapedHtml(std::string_view text);

} // namespace mdash::tmpl
