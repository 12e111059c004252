#pragma once

#include "base/goregex.h"
#include "features/alerting/routing/suppression.h"

#include <set>
#include <span>

namespace mdash {

/// Finds the silences of an alert without comparing it with every silence. Use from one thread.
class SilenceIndex
{
public:
    explicit SilenceIndex(std::vector<Silence> silences);

    /// A superset of the silences that cover any of @p instances, in their original order. Silence::covers() decides.
    [[nodiscard]] std::vector<const Silence *> candidatesFor(std::span<const AlertInstance> instances);

private:
    using Positions = std::vector<std::size_t>;
    /// The silences that are filed under a matcher for one label.
    struct OfLabel
    {
        std::map<std::string, Positions, std::less<>> byValue;
        std::vector<GoRegex> patterns;
        Positions byPattern; // parallel to `patterns`
        GoRegex::Set patternSet;
        int lookups = 0;
        std::optional<std::set<std::size_t>> ifAbsent; // the most frequent lookup

        [[nodiscard]] const std::set<std::size_t> &candidatesIfAbsent();
        void addCandidates(std::string_view value, std::set<std::size_t> &found);
    };

    std::vector<Silence> m_silences;
    std::map<std::string, OfLabel> m_byLabel;
    std::map<std::string, Positions> m_acknowledgements; // by hash of the labels
    Positions m_unfiled;
};

} // namespace mdash
