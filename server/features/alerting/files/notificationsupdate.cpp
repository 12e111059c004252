#include "features/alerting/files/notificationsupdate.h"

#include "api/codec/describedjson.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/files/alertingyaml.h"
#include "features/alerting/routing/inhibitrules.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/routing/renaming.h"
#include "features/alerting/templates/templatelibrary.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

UserText provisionedPointName(const QString &name)
{
    return userText("provisioning.contactPoint", u"contact point %1"_s, name);
}

/// Fails if @p entry is in doubt, and would change the @p member of its namesake in @p stored.
template<class Named>
Result<void> requireTrustedEntry(const FileEntry<Named> &entry, const std::vector<Named> &stored, std::string Named::*member)
{
    const auto known = std::ranges::find(stored, entry.value.name, &Named::name);
    return known == stored.end() || (*known).*member == entry.value.*member ? Result<void>() : entry.origin.requireNoDoubt();
}

Result<void> putFileIntegration(NotificationDocument &document, const FileIntegration &entry)
{
    const auto [point, stored] = document.integration(entry.draft.integration.uid);
    StoredContactPoint *target = document.contactPoint(entry.point);
    if (!target)
        return fail(ErrorCode::InvalidInput, userText("routing.contactPointNotFound", u"there is no contact point \"%1\""_s, entry.point));
    StoredIntegration next = TRY(completed(entry.draft, stored, {.isAdministrator = true}));
    next.provenance = provenanceOf(ChangedBy::File);
    const auto effect = [](const StoredIntegration &one) { return std::tie(one.type, one.settings, one.secrets, one.sendResolved); };
    if (stored && effect(next) != effect(*stored)) {
        TRY(entry.origin.requireNoDoubt());
        const UserText silence = whyNobodyIsNotified({entry.point, {next}});
        const bool losesSecrets = !next.lostSecrets.empty(); // on purpose, because they must not follow it to another host
        if (!silence.isEmpty() && !losesSecrets && whyNobodyIsNotified({entry.point, {*stored}}).isEmpty())
            return fail(ErrorCode::InvalidInput, silence);
    }
    if (point == target) {
        *stored = std::move(next);
        return {};
    }
    if (point)
        std::erase_if(point->integrations, [&](const StoredIntegration &each) { return each.uid == next.uid; });
    target->integrations.push_back(std::move(next));
    return {};
}

} // namespace

void NotificationsUpdate::run()
{
    // First add what the policies refer to, and last remove what they no longer use.
    putMuteTimingsAndTemplates();
    followRenames();
    putContactPoints();
    putInhibitRules();
    for (const FileEntry<NotificationPolicy> &tree : wanted.namedTrees) {
        const QString name = treeNameOf(tree.value);
        attempt(tree.origin, userText("routing.namedTree", u"policy tree \"%1\""_s, name), [&](NotificationDocument &next) -> Result<void> {
            if (const NotificationPolicy *stored = findNamedTree(next.policies, name);
                stored && policyText(*stored) != policyText(tree.value))
                TRY(tree.origin.requireNoDoubt());
            putNamedTree(next.policies, tree.value);
            next.treeProvenances[name] = provenanceOf(ChangedBy::File);
            return {};
        });
    }
    if (wanted.policies || (wanted.resetsPolicies && !wanted.hasUnreadPolicies && !unread.mayInclude({})))
        note(wanted.policies ? wanted.policies->origin : EntryOrigin(), u"policies"_s, putPolicies());
    removeDeleted();
    if (unread.rules().mayDelete && unread.isEmpty() && wanted.faultyContactPoints.isEmpty())
        note({}, userText("provisioning.resourceCleanup", u"the cleanup of resources that are no longer in any file"_s),
             service.release(caller, provided()));
}

bool NotificationsUpdate::attempt(const EntryOrigin &origin, const UserText &what,
                                  const std::function<Result<void>(NotificationDocument &)> &edit)
{
    return note(origin, what, service.change(caller, edit));
}

bool NotificationsUpdate::note(const EntryOrigin &origin, const UserText &what, const Result<void> &done)
{
    if (!done)
        faults.append(origin.notApplied(what, done.error()));
    return done.has_value();
}

void NotificationsUpdate::putMuteTimingsAndTemplates()
{
    for (const FileEntry<MuteTiming> &each : wanted.muteTimings) {
        note(each.origin, userText("provisioning.muteTiming", u"mute timing %1"_s, each.value.name),
             requireTrustedEntry(each, document.muteTimings, &MuteTiming::intervals).and_then([&] {
                 return service.setMuteTiming(caller, each.value, NotificationsService::Presence::Either, ChangedBy::File);
             }));
    }
    for (const FileEntry<NotificationTemplate> &each : wanted.templates) {
        note(each.origin, userText("provisioning.template", u"template %1"_s, each.value.name),
             requireTrustedEntry(each, document.templates, &NotificationTemplate::text)
                 .and_then([&] { return checkTemplate({}, each.value.text); })
                 .and_then([&] { return service.setTemplate(caller, each.value, ChangedBy::File); }));
    }
}

/// A contact point that has left the files, while one of its integrations is there under another name, has been renamed or merged.
void NotificationsUpdate::followRenames()
{
    QHash<QString, const FileIntegration *> entries;
    for (const FileIntegration &entry : wanted.integrations)
        entries.insert(entry.draft.integration.uid, &entry);
    for (const StoredContactPoint &point : std::vector(document.contactPoints)) {
        const FileIntegration *successor = nullptr;
        for (const StoredIntegration &each : point.integrations)
            successor = entries.value(each.uid, successor);
        if (!successor || successor->point == point.name || wanted.contactPoints.contains(point.name))
            continue;
        attempt(successor->origin, provisionedPointName(successor->point), [&](NotificationDocument &next) {
            renameOrMergeContactPoint(next, *next.contactPoint(point.name), successor->point);
            return Result<void>();
        });
    }
}

void NotificationsUpdate::putContactPoints()
{
    QStringList faulty = wanted.faultyContactPoints;
    QHash<QString, std::size_t> positions; // by uid
    attempt({}, userText("provisioning.contactPoints", u"contact points"_s), [&](NotificationDocument &next) {
        wanted.putEmptyContactPoints(next);
        return Result<void>();
    });
    for (std::size_t position = 0; const FileIntegration &entry : wanted.integrations) {
        positions.insert(entry.draft.integration.uid, position++);
        if (!attempt(entry.origin, provisionedPointName(entry.point), [&](auto &next) { return putFileIntegration(next, entry); }))
            faulty.append(entry.point);
    }
    const auto positionOf = [&](const StoredIntegration &each) { return positions.value(each.uid, wanted.integrations.size()); };
    for (const QString &name : wanted.contactPoints) {
        StoredContactPoint *point = document.contactPoint(name);
        if (!point || faulty.contains(name)) // the invalid entry may be what replaces an integration
            continue;
        std::ranges::stable_sort(point->integrations, {}, positionOf); // a fallback is the next one
        std::erase_if(point->integrations,
                      [&](const StoredIntegration &each) { return !positions.contains(each.uid) && isTakenOut(each, name); });
    }
}

/// For an integration that the files do not list in the contact point @p pointName. One that a user has added stays.
bool NotificationsUpdate::isTakenOut(const StoredIntegration &integration, const QString &pointName)
{
    if (integration.provenance != provenanceOf(ChangedBy::File) && !fromFiles.find({caller.orgId, integration.uid})) {
        if (!isPlaceholder(integration))
            unread.rules().noteEdit("contact-point", caller.orgId, integration.uid);
        return false;
    }
    if (!unread.mayMention(integration.uid) && !unread.mayMention(pointName) && !unread.names(integration.uid))
        return true;
    faults.append(userText("provisioning.removalWaits",
                           u"the integration %1 stays in the contact point %2, because an invalid file or item may still have it"_s,
                           integration.uid, pointName));
    return false;
}

/// Their names tell them from those of users, also while they are editable.
void NotificationsUpdate::putInhibitRules()
{
    const QString prefix = u"file-"_s;
    if (!wanted.inhibitRules || wanted.hasUnreadInhibitRules || unread.mayMention(u"inhibitionRules"_s))
        return;
    QMap<QString, std::string> rules; // by name; an empty one is removed
    for (const StoredInhibitRule &each : storedInhibitRules(document)) {
        if (each.name.startsWith(prefix))
            rules.insert(each.name, {});
    }
    for (const InhibitRule &rule : *wanted.inhibitRules) {
        const std::string json = inhibitRuleJson(rule);
        const QString name = prefix + derivedUid({fromUtf8(json)});
        rules.insert(name, withMembersOfObject(json, {{"name", jsonOf(name)}, {"provenance", jsonOf(provenanceOf(ChangedBy::File))}}));
    }
    for (const auto &[name, json] : rules.asKeyValueRange())
        setInhibitRule(document, name, json);
}

/// Sets the policy tree from the files, or resets it if they have none. Imported trees stay in front of it, so that shadow mode does not
/// start sending.
///
/// Working routes must not be replaced by routes to a contact point whose integrations were all rejected. Without routes to lose, the tree
/// is applied, so that its other contact points are notified.
Result<void> NotificationsUpdate::putPolicies()
{
    const NotificationPolicy standard = defaultNotifications().policies;
    const std::string present = policyText(defaultTreeOf(document.policies));
    const bool isStandard = present == policyText(standard);
    NotificationPolicy tree = withBranchesOf(document.policies, wanted.policies ? wanted.policies->value : standard);
    tree.matchers.clear(); // files often have matchers at the root, which must match every alert
    if (!wanted.policies)
        return defaultTreeOf(tree).routes.empty() ? service.resetPolicies(caller, ChangedBy::File)
                                                  : service.setPolicies(caller, tree, ChangedBy::File);
    if (!isStandard && present != policyText(defaultTreeOf(tree)))
        TRY(wanted.policies->origin.requireNoDoubt());
    for (const StoredContactPoint &point : document.contactPoints) {
        if (!point.integrations.empty() || !wanted.sendingContactPoints.contains(point.name) ||
            !usesContactPoint(wanted.policies->value, point.name))
            continue;
        const UserText problem =
            userText("provisioning.noValidIntegration",
                     u"the contact point %1 has no valid integration, so alerts that are routed to it reach nobody"_s, point.name);
        if (!isStandard && !usesContactPoint(document.policies, point.name))
            return fail(ErrorCode::InvalidInput, problem);
        faults.append(withLabel(u"policies"_s, problem));
    }
    return service.setPolicies(caller, tree, ChangedBy::File);
}

void NotificationsUpdate::removeDeleted()
{
    const ProvisionedNotifications kept = provided();
    const auto remove = [&](const QStringList &deleted, const QStringList &listed, const auto &removeOne) {
        for (const QString &name : deleted) {
            if (!listed.contains(name) && !unread.mayInclude(name))
                note({}, name, removeOne(name));
        }
    };
    constexpr auto file = ChangedBy::File;
    remove(wanted.deletedIntegrations, kept.integrations, [&](const QString &uid) { return service.removeIntegration(caller, uid, file); });
    remove(wanted.deletedMuteTimings, kept.muteTimings, [&](const QString &name) { return service.removeMuteTiming(caller, name, file); });
    remove(wanted.deletedTemplates, kept.templates, [&](const QString &name) { return service.removeTemplate(caller, name, file); });
}

ProvisionedNotifications NotificationsUpdate::provided() const
{
    ProvisionedNotifications marks{.hasPolicies = wanted.policies.has_value(), .hasInhibitRules = wanted.inhibitRules.has_value()};
    for (const FileIntegration &each : wanted.integrations)
        marks.integrations.append(each.draft.integration.uid);
    for (const FileEntry<MuteTiming> &each : wanted.muteTimings)
        marks.muteTimings.append(each.value.name);
    for (const FileEntry<NotificationTemplate> &each : wanted.templates)
        marks.templates.append(each.value.name);
    for (const FileEntry<NotificationPolicy> &each : wanted.namedTrees)
        marks.trees.append(treeNameOf(each.value));
    return marks;
}

} // namespace mdash
