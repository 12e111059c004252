#include "features/alerting/evaluation/originchange.h"

#include "api/alerting/policytreelabel.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/routing/policyroutes.h"

#include <algorithm>
#include <array>
#include <unordered_map>

namespace mdash {
namespace {

/// The labels that a rule has only for the routing of its alerts.
constexpr std::array<std::string_view, 2> routingLabels{originLabel, namedTreeLabel};

std::string_view routingLabelIn(const Labels &labels, std::string_view name)
{
    const auto found = labels.find(std::string(name));
    return found == labels.end() ? std::string_view() : found->second;
}

/// Gives @p labels the label @p name of @p from.
void copyRoutingLabel(Labels &labels, const Labels &from, std::string_view name)
{
    labels.erase(std::string(name));
    if (const std::string_view value = routingLabelIn(from, name); !value.empty())
        labels.emplace(name, value);
}

/// A label that a template chooses belongs to the series.
bool differsFromRule(const PreparedRule &rule, const Labels &labels, std::string_view name)
{
    const std::string_view wanted = routingLabelIn(rule.rule.labels, name);
    return routingLabelIn(labels, name) != wanted && wanted.find("{{") == std::string_view::npos;
}

/// The hashes of the instances that have an origin or tree that @p rule no longer gives them, or the hash of a former tree.
std::set<std::string> withFormerRouting(const PreparedRule &rule, const AlertInstances &instances, const AlertOutcome &outcome)
{
    std::unordered_map<std::string_view, const Labels *> returned; // such a label can also come from a series
    for (const AlertOutcome::Series &series : outcome.series)
        returned.emplace(series.labelsHash, &series.labels);
    std::set<std::string> hashes;
    for (const auto &[hash, one] : instances) {
        const auto series = returned.find(hash);
        const bool differs = std::ranges::any_of(
            routingLabels, [&, &labels = one.labels](std::string_view name) { return differsFromRule(rule, labels, name); });
        if (series == returned.end() ? differs || hash != labelsHashOf(one.labels) : differs && *series->second != one.labels)
            hashes.insert(hash);
    }
    return hashes;
}

AlertInstance withRoutingOf(const PreparedRule &rule, AlertInstance instance)
{
    for (const std::string_view name : routingLabels) {
        if (differsFromRule(rule, instance.labels, name))
            copyRoutingLabel(instance.labels, rule.rule.labels, name);
    }
    instance.labelsHash = labelsHashOf(instance.labels);
    return instance;
}

bool hasShadowRun(const NotificationConfig &config)
{
    return std::ranges::any_of(config.contactPoints,
                               [](const ContactPoint &point) { return std::ranges::any_of(point.integrations, &Integration::isShadowed); });
}

/// Whether an alert with the labels @p from is withheld in shadow mode, and one with @p to would be sent to somebody else.
bool leavesShadowMode(const PreparedRule &rule, const NotificationConfig &config, const Labels &from, const Labels &to)
{
    const auto integrationsFor = [&](const Labels &labels) {
        std::set<const Integration *> all;
        for (const AlertGroupKey &group : groupsOf(config, labels, rule.settings.routes, rule.rule.uid)) {
            for (const Recipient &each : recipientsOf(config, group.route->receiver))
                all.insert(&each.integration);
        }
        return all;
    };
    const auto former = integrationsFor(from);
    // A shadow run can also route an alert to a contact point without integrations.
    const bool isWithheld = former.empty() ? hasShadowRun(config) : std::ranges::any_of(former, &Integration::isShadowed);
    return isWithheld &&
           std::ranges::any_of(integrationsFor(to), [&](const Integration *each) { return !each->isShadowed && !former.contains(each); });
}

/// Gives instances their former hash and origin back. @p former is keyed by their hashes in @p update.
void restoreIdentities(AlertStateUpdate &update, const AlertInstances &former)
{
    for (AlertTransition &transition : update.transitions) {
        if (const auto old = former.find(transition.labelsHash); old != former.end())
            transition.labelsHash = old->second.labelsHash;
    }
    for (const auto &[hash, old] : former) {
        auto entry = update.instances.extract(hash); // an update removes only instances that were Normal before
        entry.key() = entry.mapped().labelsHash = old.labelsHash;
        copyRoutingLabel(entry.mapped().labels, old.labels, originLabel);
        const bool hasOtherTree = entry.mapped().labels != old.labels;
        update.instances.insert(std::move(entry));
        if (update.changed.erase(hash) > 0 || hasOtherTree)
            update.changed.insert(old.labelsHash);
    }
}

/// Ends the instances in @p former, and records their successors as new. @p former is keyed by the successors' hashes.
void replaceIdentities(AlertStateUpdate &update, const AlertInstances &former, TimePoint tick)
{
    std::erase_if(update.transitions, [&](const AlertTransition &each) { return former.contains(each.labelsHash); });
    AlertInstances replaced;
    for (const auto &[hash, old] : former) {
        replaced.emplace(old.labelsHash, old);
        if (const AlertInstance &successor = update.instances.at(hash); successor.state != AlertState::Normal) {
            update.changed.insert(hash);
            update.transitions.push_back({hash, AlertState::Normal, successor.state, successor.reason, successor.value});
        }
    }
    AlertStateUpdate ended = resolveAll(std::move(replaced), tick, "Updated");
    update.instances.merge(ended.instances);
    update.changed.merge(ended.changed);
    std::ranges::move(ended.transitions, std::back_inserter(update.transitions));
}

} // namespace

AlertStateUpdate advanceKeepingOrigin(const PreparedRule &rule, AlertInstances before, const AlertOutcome &outcome,
                                      const NotificationConfig &config, bool isRuleChanged)
{
    if (outcome.isDefect())
        return advance(rule, std::move(before), outcome);
    AlertInstances continued, replaced;
    bool hasOtherNormal = false, hasOtherOrigin = false;
    for (const std::string &hash : withFormerRouting(rule, before, outcome)) {
        const AlertInstance successor = withRoutingOf(rule, before.at(hash));
        const auto present = before.find(successor.labelsHash);
        if (successor.state == AlertState::Normal) {
            before.erase(hash);
            before.try_emplace(successor.labelsHash, successor);
            hasOtherNormal = true;
        } else if (present == before.end() || present->first == hash || present->second.state == AlertState::Normal) {
            AlertInstance old = std::move(before.extract(hash).mapped());
            const bool continues =
                successor.labelsHash == hash || (old.isFiring() && !leavesShadowMode(rule, config, old.labels, successor.labels));
            hasOtherOrigin |= differsFromRule(rule, old.labels, originLabel);
            (continues ? continued : replaced).emplace(successor.labelsHash, std::move(old));
            before.insert_or_assign(successor.labelsHash, successor);
        }
    }
    // The file or tool that takes over an imported rule words it differently, and a node that has just started cannot compare the versions.
    const bool endsOthers = isRuleChanged && !hasOtherOrigin;
    AlertStateUpdate update = endsOthers ? advanceChanged(rule, std::move(before), outcome) : advance(rule, std::move(before), outcome);
    update.hasOtherNormal |= hasOtherNormal;
    restoreIdentities(update, continued);
    replaceIdentities(update, replaced, outcome.tick);
    return update;
}

} // namespace mdash
