#include "features/alerting/routing/suppression.h"

#include "features/alerting/routing/routingproblems.h"

using namespace Qt::Literals::StringLiterals;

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

UserText Silence::problem() const
{
    for (const LabelMatcher &matcher : matchers) {
        if (const auto valid = checkMatcher(matcher); !valid)
            return valid.error().detail;
    }
    return matchers.empty() ? userText("routing.storedMatchersInvalid", u"the stored matchers cannot be parsed"_s) : UserText();
}

bool Silence::namesClusterAlerts() const
{
    return std::ranges::any_of(matchers, [](const LabelMatcher &each) {
        return each.label == "alertname" && each.op == LabelMatcher::Operator::Equal && each.value == clusterAlertName;
    });
}

bool Silence::covers(const AlertInstance &instance) const
{
    if (acknowledgement)
        return acknowledgement->labelsHash == instance.labelsHash && acknowledgement->ruleUid == instance.ruleUid;
    if (matchers.empty()) {
        reportRoutingProblem(fail(ErrorCode::Internal, u"silence %1: %2"_s.arg(id, problem())).value());
        return false;
    }
    if (instance.ruleUid == clusterRuleUid && !namesClusterAlerts())
        return false;
    const bool namesRule = std::ranges::find(matchers, ruleUidLabel, &LabelMatcher::label) != matchers.end();
    return matchesAll(matchers, instance.labels, namesRule ? instance.ruleUid.toStdString() : std::string());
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
            if (!matchesAll(rule.source, firing[i]) || alertNameOf(firing[i]).toStdString() == clusterAlertName)
                continue;
            Sources &sources = byValues[valuesToBeEqual(rule, firing[i])];
            sources.all.push_back(i);
            if (matchOutcome(rule.target, firing[i]) == MatchOutcome::No)
                sources.noTargets.push_back(i);
        }
    }
}

std::vector<std::size_t> Inhibitors::of(const AlertInstance &instance) const
{
    return find(instance, 1);
}

std::vector<std::size_t> Inhibitors::allOf(const AlertInstance &instance) const
{
    return find(instance, std::numeric_limits<std::size_t>::max());
}

std::vector<std::size_t> Inhibitors::find(const AlertInstance &instance, std::size_t limit) const
{
    std::vector<std::size_t> places;
    if (instance.ruleUid == clusterRuleUid)
        return places;
    const Labels labels = m_rules.empty() ? Labels() : withRuleUid(instance.labels, instance.ruleUid);
    for (std::size_t i = 0; i < m_rules.size(); ++i) {
        const auto found = m_sources[i].find(valuesToBeEqual(m_rules[i], labels));
        if (found == m_sources[i].end() || !matchesAll(m_rules[i].target, labels))
            continue;
        const bool maybeSource = matchOutcome(m_rules[i].source, labels) != MatchOutcome::No;
        const std::vector<std::size_t> &sources = maybeSource ? found->second.noTargets : found->second.all;
        std::copy_n(sources.rbegin(), std::min(limit, sources.size()), std::back_inserter(places));
    }
    return places;
}

bool mayInhibit(const NotificationConfig &config, const Labels &labels)
{
    return std::ranges::any_of(config.inhibitRules, [&](const InhibitRule &rule) { return matchesAll(rule.source, labels); });
}

bool mayBeInhibited(const NotificationConfig &config, const AlertInstance &instance)
{
    return std::ranges::any_of(config.inhibitRules, [&](const InhibitRule &rule) {
        return matchesAll(rule.target, instance.labels, ruleUidValue(instance.ruleUid));
    });
}

std::optional<MutingInterval> mutingInterval(const NotificationConfig &config, const NotificationRoute &route, TimePoint timestamp)
{
    const auto isUnreadable = [&](const std::string &name) {
        const auto found = config.unreadableMuteTimings.find(name);
        if (found != config.unreadableMuteTimings.end())
            reportRoutingProblem(found->second);
        return found != config.unreadableMuteTimings.end();
    };
    std::ranges::for_each(route.muteTimings, isUnreadable);
    const bool mayBeActive = std::ranges::any_of(route.activeTimings, isUnreadable);
    const auto isFiring = [&](const std::string &name) {
        const auto muteTiming = config.muteTimings.find(name);
        return muteTiming != config.muteTimings.end() &&
               std::ranges::any_of(muteTiming->second, [&](const TimeInterval &each) { return each.contains(timestamp); });
    };
    if (const auto mute = std::ranges::find_if(route.muteTimings, isFiring); mute != route.muteTimings.end())
        return MutingInterval{true, QString::fromStdString(*mute)};
    if (!route.activeTimings.empty() && !mayBeActive && std::ranges::none_of(route.activeTimings, isFiring))
        return MutingInterval{false, QString::fromStdString(route.activeTimings.front())};
    return std::nullopt;
}

} // namespace mdash
