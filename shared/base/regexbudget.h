#pragma once

#include "base/error.h"

#include <chrono>
#include <optional>

namespace mdash {

/// Gives the regular expressions that this thread runs during its lifetime one time budget, and records the first one that reaches
/// a limit. That match and all later ones report "no match", so the owner must discard its result and show the error:
///
///     RegexWatch watch;
///     auto names = filtered(all, regex);
///     return watch.result().map([&] { return names; });
///
/// Only the innermost watch of a thread is in effect.
class RegexWatch
{
public:
    using Micros = std::chrono::microseconds;
    static constexpr Micros defaultBudget = std::chrono::seconds(5);

    /// @p budget is processor time. Only expensive matches count.
    explicit RegexWatch(Micros budget = defaultBudget);
    ~RegexWatch();
    Q_DISABLE_COPY_MOVE(RegexWatch)

    [[nodiscard]] Result<void> result() const;
    [[nodiscard]] bool hasFailed() const { return m_error.has_value(); }
    [[nodiscard]] Micros remaining() const { return m_remaining; }

    // For the code that matches.
    /// Null if this thread has none.
    [[nodiscard]] static RegexWatch *current();
    void spend(Micros time) { m_remaining -= time; }
    void report(const Error &error);

private:
    RegexWatch *const m_outer;
    Micros m_remaining;
    std::optional<Error> m_error;
};

/// The Result of @p work, or the error of a regular expression that reached a limit in it.
template<class Work>
[[nodiscard]] auto withRegexWatch(Work work) -> decltype(work())
{
    RegexWatch watch; // not const: matches report to it
    auto result = work();
    if (watch.hasFailed())
        return tl::unexpected(watch.result().error());
    return result;
}

/// Unprocessable, with the beginning of @p pattern.
[[nodiscard]] Error regexLimitError(std::string_view pattern);

} // namespace mdash
