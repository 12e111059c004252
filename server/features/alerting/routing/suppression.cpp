#include "features/alerting/routing/suppression.h"

namespace mdash {

namespace {

std::vector<std::string_view> valuesToBeEqual(const InhibitRule &rule, const Labels &labels)
{
    std::vector<std::string_view> values;
    for (const std::string &name : rule.equal) {
        const auto found = labels.find(name);
        values.push_back(found == labels.end() ? std::string_view() : std::string_view(found->second));
    }
    return values;
}

} // namespace

bool Silence::covers(const AlertInstance &instance) const
{
    if (acknowledgement)
        return acknowledgement->labelsHash == instance.labelsHash && acknowledgement->ruleUid == instance.ruleUid;
    return std::ranges::all_of(matchers, [&](const LabelMatcher &matcher) {
        const bool asksRule = matcher.label == "__alert_rule_uid__" && !instance.labels.contains(matcher.label);
        return asksRule ? matches(matcher, {{matcher.label, instance.ruleUid.toStdString()}}) : matches(matcher, instance.labels);
    });
}

bool Silence::acknowledges(const AlertInstance &instance) const
{
    return acknowledgement && covers(instance) && endsAt > instance.startsAt;
}

Inhibitors::Inhibitors(const std::vector<InhibitRule> &rules, const std::vector<Labels> &firing) : m_rules(rules)
{
    for (const InhibitRule &rule : rules) {
        auto &byValues = m_sources.emplace_back();
        for (std::size_t i = 0; i < firing.size(); ++i) {
            if (!matchesAll(rule.source, firing[i]))
                continue;
            Sources &sources = byValues[valuesToBeEqual(rule, firing[i])];
            sources.any = i;
            if (!matchesAll(rule.target, firing[i]))
                sources.noTarget = i;
        }
    }
}

std::vector<std::size_t> Inhibitors::of(const Labels &labels) const
{
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < m_rules.size(); ++i) {
        const auto found = m_sources[i].find(valuesToBeEqual(m_rules[i], labels));
        if (found == m_sources[i].end() || !matchesAll(m_rules[i].target, labels))
            continue;
        if (const auto place = matchesAll(m_rules[i].source, labels) ? found->second.noTarget : found->second.any)
            places.push_back(*place);
    }
    return places;
}

bool mayInhibit(const NotificationConfig &config, const Labels &labels)
{
    return std::ranges::any_of(config.inhibitRules, [&](const InhibitRule &rule) { return matchesAll(rule.source, labels); });
}

std::optional<QuietTiming> quietTiming(const NotificationConfig &config, const NotificationRoute &route, qint64 instant)
{
    const auto holds = [&](const std::string &name) {
        const auto timing = config.timings.find(name);
        return timing != config.timings.end() &&
               std::ranges::any_of(timing->second, [&](const TimeInterval &each) { return each.contains(TimePoint(Millis(instant))); });
    };
    if (const auto mute = std::ranges::find_if(route.muteTimings, holds); mute != route.muteTimings.end())
        return QuietTiming{true, QString::fromStdString(*mute)};
    if (!route.activeTimings.empty() && std::ranges::none_of(route.activeTimings, holds))
        return QuietTiming{false, QString::fromStdString(route.activeTimings.front())};
    return std::nullopt;
}

} // namespace mdash
