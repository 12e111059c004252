#include "features/alerting/alerts/silenceindex.h"

#include "features/alerting/routing/matcherpattern.h"

#include <algorithm>

namespace mdash {

/// Each silence is filed under the matcher that the fewest other silences share.
SilenceIndex::SilenceIndex(std::vector<Silence> silences) : m_silences(std::move(silences))
{
    std::map<std::pair<std::string_view, std::string_view>, int> uses;
    for (const Silence &silence : m_silences) {
        for (const LabelMatcher &matcher : silence.matchers)
            ++uses[{matcher.label, matcher.value}];
    }
    const auto rank = [&](const LabelMatcher &matcher) {
        const bool isLinear = matcher.pattern && matcher.pattern->regex && !matcher.pattern->regex->usesFallback();
        const bool isUsable = matcher.op == LabelMatcher::Operator::Equal || (matcher.op == LabelMatcher::Operator::Matches && isLinear);
        return std::tuple(!isUsable, uses[{matcher.label, matcher.value}], matcher.isRegex());
    };
    for (std::size_t i = 0; i < m_silences.size(); ++i) {
        const Silence &silence = m_silences[i];
        const auto best = std::ranges::min_element(silence.matchers, {}, rank);
        if (silence.acknowledgement) {
            m_acknowledgements[silence.acknowledgement->labelsHash].push_back(i);
        } else if (best == silence.matchers.end() || std::get<0>(rank(*best))) {
            m_unfiled.push_back(i);
        } else if (best->isRegex()) {
            m_byLabel[best->label].patterns.push_back(*best->pattern->regex);
            m_byLabel[best->label].byPattern.push_back(i);
        } else {
            m_byLabel[best->label].byValue[best->value].push_back(i);
        }
    }
}

const std::set<std::size_t> &SilenceIndex::OfLabel::candidatesIfAbsent()
{
    if (!ifAbsent)
        addCandidates({}, ifAbsent.emplace());
    return *ifAbsent;
}

void SilenceIndex::OfLabel::addCandidates(std::string_view value, std::set<std::size_t> &found)
{
    constexpr int lookupsWorthCompiling = 32;
    if (const auto equal = byValue.find(value); equal != byValue.end())
        found.insert(equal->second.begin(), equal->second.end());
    if (!patternSet && !patterns.empty() && ++lookups >= lookupsWorthCompiling)
        patternSet = GoRegex::setOf(patterns);
    if (const auto matching = patternSet ? patternSet(value) : std::nullopt) {
        for (const int each : *matching)
            found.insert(byPattern[static_cast<std::size_t>(each)]);
        return;
    }
    for (std::size_t i = 0; i < patterns.size(); ++i) {
        if (patterns[i].matches(value).value_or(true))
            found.insert(byPattern[i]);
    }
}

std::vector<const Silence *> SilenceIndex::candidatesFor(std::span<const AlertInstance> instances)
{
    std::set<std::size_t> found(m_unfiled.begin(), m_unfiled.end());
    for (const AlertInstance &instance : instances) {
        if (const auto acknowledged = m_acknowledgements.find(instance.labelsHash); acknowledged != m_acknowledgements.end())
            found.insert(acknowledged->second.begin(), acknowledged->second.end());
        for (auto &[name, silences] : m_byLabel) {
            if (const auto label = instance.labels.find(name); label != instance.labels.end())
                silences.addCandidates(label->second, found);
            else if (name == ruleUidLabel)
                silences.addCandidates(instance.ruleUid.toStdString(), found);
            else
                std::ranges::copy(silences.candidatesIfAbsent(), std::inserter(found, found.end()));
        }
    }
    std::vector<const Silence *> candidates;
    for (const std::size_t position : found)
        candidates.push_back(&m_silences[position]);
    return candidates;
}

} // namespace mdash
