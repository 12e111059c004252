#pragma once

#include "base/regex.h"

#include <functional>

namespace mdash {

/// A regular expression that Grafana, Alertmanager or Prometheus would run in Go. RE2 runs it in linear time. A pattern that RE2 rejects
/// but Regex accepts, such as a lookahead, falls back to Regex, because stored patterns may use it. Copies share the compiled form.
/// Thread-safe.
class GoRegex
{
public:
    enum class Extent { Anywhere, WholeSubject };

    /// Fails with InvalidInput, describing the error.
    [[nodiscard]] static Result<GoRegex> compile(std::string_view pattern, Extent extent = Extent::Anywhere);

    /// These two fail with regexLimitError() when a limit is reached.
    [[nodiscard]] Result<bool> matches(std::string_view subject) const;
    /// The first match at or after byte @p from.
    [[nodiscard]] Result<std::optional<RegexMatch>> match(std::string_view subject, std::size_t from = 0) const;

    /// Returns the positions of the patterns that match a subject, or nullopt if each has to be tried by itself.
    using Set = std::function<std::optional<std::vector<int>>(std::string_view subject)>;
    /// Combines @p patterns, none of which uses the fallback, so that one pass over a subject tests them all.
    [[nodiscard]] static Set setOf(const std::vector<GoRegex> &patterns);

    [[nodiscard]] std::optional<std::size_t> groupNamed(std::string_view name) const;
    /// Whether the pattern is invalid in Go and runs on PCRE2.
    [[nodiscard]] bool usesFallback() const;
    /// Approximate memory use in bytes.
    [[nodiscard]] std::size_t weight() const;

private:
    struct Compiled;
    explicit GoRegex(std::shared_ptr<const Compiled> compiled) : m_compiled(std::move(compiled)) {}

    std::shared_ptr<const Compiled> m_compiled;
};

} // namespace mdash
