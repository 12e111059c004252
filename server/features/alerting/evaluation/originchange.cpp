#include "features/alerting/evaluation/originchange.h"

#include "features/alerting/routing/originbranches.h"
#include "features/alerting/routing/policyroutes.h"

#include <algorithm>

namespace mdash {
namespace {

std::string_view originIn(const Labels &labels)
{
    const auto found = labels.find(originLabel);
    return found == labels.end() ? std::string_view() : found->second;
}

/// The hashes of the instances that have an origin that @p rule no longer gives them.
std::set<std::string> withFormerOrigin(const PreparedRule &rule, const AlertInstances &instances, const AlertOutcome &outcome)
{
    std::set<std::string> hashes;
    for (const auto &[hash, one] : instances) {
        if (originIn(one.labels) != originIn(rule.rule.labels))
            hashes.insert(hash);
    }
    for (const AlertOutcome::Series &series : outcome.series) // the label can also come from a series or a template
        hashes.erase(series.labelsHash);
    return hashes;
}

AlertInstance withOriginOf(const PreparedRule &rule, AlertInstance instance)
{
    instance.labels.erase(originLabel);
    if (const std::string_view origin = originIn(rule.rule.labels); !origin.empty())
        instance.labels.emplace(originLabel, origin);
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

/// Gives instances their former labels back. @p former is keyed by their hashes in @p update.
void restoreFormerOrigins(AlertStateUpdate &update, const AlertInstances &former)
{
    for (AlertTransition &transition : update.transitions) {
        if (const auto old = former.find(transition.labelsHash); old != former.end())
            transition.labelsHash = old->second.labelsHash;
    }
    for (const auto &[hash, old] : former) {
        auto entry = update.instances.extract(hash); // advance() removes only instances that were Normal before
        entry.key() = entry.mapped().labelsHash = old.labelsHash;
        entry.mapped().labels = old.labels;
        update.instances.insert(std::move(entry));
        if (update.changed.erase(hash) > 0)
            update.changed.insert(old.labelsHash);
    }
}

/// Ends the instances in @p former, and records their successors as new. @p former is keyed by the successors' hashes.
void replaceFormerOrigins(AlertStateUpdate &update, const AlertInstances &former, TimePoint tick)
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
    bool hasOtherNormal = false;
    for (const std::string &hash : withFormerOrigin(rule, before, outcome)) {
        const AlertInstance successor = withOriginOf(rule, before.at(hash));
        const auto present = before.find(successor.labelsHash);
        if (successor.state == AlertState::Normal) {
            before.erase(hash);
            before.try_emplace(successor.labelsHash, successor);
            hasOtherNormal = true;
        } else if (present == before.end() || present->second.state == AlertState::Normal) {
            AlertInstance old = std::move(before.extract(hash).mapped());
            const bool continues = old.isFiring() && !leavesShadowMode(rule, config, old.labels, successor.labels);
            (continues ? continued : replaced).emplace(successor.labelsHash, std::move(old));
            before.insert_or_assign(successor.labelsHash, successor);
        }
    }
    // The file or tool that takes over an imported rule words it differently, and a node that has just started cannot compare the versions.
    const bool endsOthers = isRuleChanged && continued.empty() && replaced.empty();
    AlertStateUpdate update = endsOthers ? advanceChanged(rule, std::move(before), outcome) : advance(rule, std::move(before), outcome);
    update.hasOtherNormal |= hasOtherNormal;
    restoreFormerOrigins(update, continued);
    replaceFormerOrigins(update, replaced, outcome.tick);
    return update;
}

} // namespace mdash
