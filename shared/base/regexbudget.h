#pragma once

#include "base/error.h"

#include <chrono>
#include <optional>

namespace mdash {

/// Gives the regular expressions that this thread runs during its lifetime one time budget, and records the first one that reaches
/// a limit. That match and all later ones report "no match", so the owner must discard its result and show the error:
///
///     RegexBudget watch;
///     auto names = filtered(all, regex);
///     return watch.result().map([&] { return names; });
///
/// Only the innermost watch of a thread is in effect.
class RegexBudget
{
public:
    using Micros = std::chrono::microseconds;
    static constexpr Micros defaultBudget = std::chrono::seconds(5);

    /// @p budget is processor time. Only expensive matches count.
    explicit RegexBudget(Micros budget = defaultBudget);
    ~RegexBudget();
    Q_DISABLE_COPY_MOVE(RegexBudget)

    [[nodiscard]] Result<void> result() const;
    [[nodiscard]] bool hasFailed() const { return m_error.has_value(); }
    [[nodiscard]] Micros remaining() const { return m_remaining; }

    // Interface for the matching code.
    /// Null if this thread has none.
    [[nodiscard]] static RegexBudget *current();
    void spend(Micros time) { m_remaining -= time; }
    void report(const Error &error);

private:
    RegexBudget *const m_outer;
    Micros m_remaining;
    std::optional<Error> m_error;
};

/// Returns the Result of @p work, or the error of a regular expression that reached a limit while it ran.
template<class Work>
[[nodiscard]] auto withRegexBudget(Work work) -> decltype(work())
{
    RegexBudget watch; // not const: matches report to it
    auto result = work();
    if (watch.hasFailed())
        return tl::unexpected(watch.result().error());
    return result;
}

/// An Unprocessable error that quotes the start of @p pattern.
[[nodiscard]] Error regexLimitError(std::string_view pattern);

} // namespace mdash
