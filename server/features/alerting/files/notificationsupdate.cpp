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

UserText heldIntegrationText(const QString &uid, const QString &pointName)
{
    return userText("provisioning.removalWaits", u"the integration %1 stays in the contact point %2 until the files have no mistake"_s, uid,
                    pointName);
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
    if (stored && (point != target || effect(next) != effect(*stored))) {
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
    putInhibitRules();
    NotificationDocument before = document;
    const UserTextList earlier = faults;
    QStringList notices = followRenames(Departures::Allowed);
    const bool addsIntegration = std::ranges::any_of(wanted.integrations, [&](const FileIntegration &entry) {
        const StoredContactPoint *holder = document.integration(entry.draft.integration.uid).first;
        return !holder || holder->name != entry.point;
    });
    putContactPoints(Departures::Allowed);
    const bool silencesOne = std::ranges::any_of(before.contactPoints, [&](const StoredContactPoint &point) {
        const StoredContactPoint *now = document.contactPoint(point.name);
        return now && whyNobodyIsNotified(point).isEmpty() && !whyNobodyIsNotified(*now).isEmpty();
    });
    // The refused routes may be what would have reached an integration in its new place.
    if (silencesOne || (!putTrees() && addsIntegration)) {
        document = before;
        faults = earlier;
        notices = followRenames(Departures::Held);
        putContactPoints(Departures::Held);
        putTrees();
    }
    std::ranges::for_each(notices, unread.rules().publish);
    // A new contact point without a valid entry exists only if a policy or a fallback needs it.
    for (const QString &name : wanted.sendingContactPoints) {
        const auto isRefused = [&](const StoredContactPoint &each) { return each.name == name && each.integrations.empty(); };
        if (before.contactPoint(name) || std::ranges::none_of(document.contactPoints, isRefused))
            continue;
        if (NotificationDocument next = document; std::erase_if(next.contactPoints, isRefused) > 0 && checkNotifications(next))
            document = std::move(next);
    }
    removeDeleted();
    if (unread.rules().mayDelete && unread.isEmpty() && faults.isEmpty())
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

/// Such a contact point has not left the files, although it was not read.
bool NotificationsUpdate::mayBeUnread(const QString &pointName) const
{
    return unread.mayMention(pointName) || wanted.unplacedContactPoints.contains(pointName);
}

/// Renames and merges all at once, because one contact point may take the name of another. Returns a notice for each such name.
QStringList NotificationsUpdate::followRenames(Departures departures)
{
    QHash<QString, QString> places;
    for (const FileIntegration &entry : wanted.integrations)
        places.insert(entry.draft.integration.uid, entry.point);
    QMap<QString, QString> names = newContactPointNames(document, places);
    awaitedNames = names.keys();
    for (const QString &name : std::as_const(awaitedNames)) {
        const auto entry = std::ranges::find(wanted.integrations, names.value(name), &FileIntegration::point);
        const bool isReused =
            departures == Departures::Allowed && !wanted.faultyContactPoints.contains(name) && !places.key(name).isEmpty();
        if (names.contains(name) && (isReused || !wanted.contactPoints.contains(name)) && !mayBeUnread(name) &&
            note(entry->origin, provisionedPointName(entry->point), entry->origin.requireNoDoubt()))
            continue;
        for (QString kept = name; names.remove(kept) > 0;) // what wants a name that is kept waits too
            kept = names.key(kept);
    }
    awaitedNames.removeIf([&](const QString &name) { return names.contains(name); });
    QStringList notices;
    attempt({}, userText("provisioning.contactPoints", u"contact points"_s), [&](NotificationDocument &next) {
        const QString temporary = u"\u0001"_s; // no real name starts with a control character
        for (const QString &name : names.keys())
            renameContactPoint(next, *next.contactPoint(name), temporary + name);
        for (const QString &name : names.keys()) {
            renameOrMergeContactPoint(next, *next.contactPoint(temporary + name), names[name]);
            if (wanted.contactPoints.contains(name))
                notices.append(u"the contact point %1 is renamed to %2, and another one takes its name: references in the files mean the "
                               "other one, and all others follow to %2"_s.arg(name, names[name]));
        }
        return Result<void>();
    });
    return notices;
}

void NotificationsUpdate::putContactPoints(Departures departures)
{
    QStringList faulty = wanted.faultyContactPoints + awaitedNames;
    QHash<QString, std::size_t> positions; // by uid
    attempt({}, userText("provisioning.contactPoints", u"contact points"_s), [&](NotificationDocument &next) {
        wanted.putEmptyContactPoints(next);
        return Result<void>();
    });
    for (std::size_t position = 0; const FileIntegration &entry : wanted.integrations) {
        positions.insert(entry.draft.integration.uid, position++);
        const QString &uid = entry.draft.integration.uid;
        const StoredContactPoint *holder = document.integration(uid).first;
        const auto mayLeave = [&](const QString &name) { // one that has left the files has a rename that waits
            return departures == Departures::Allowed && wanted.contactPoints.contains(name) && !wanted.faultyContactPoints.contains(name) &&
                   !mayBeUnread(name);
        };
        if (holder && holder->name != entry.point && !mayLeave(holder->name)) {
            faults.append(heldIntegrationText(uid, holder->name));
            continue;
        }
        if (awaitedNames.contains(entry.point))
            continue;
        const bool isPut =
            attempt(entry.origin, provisionedPointName(entry.point), [&](auto &next) { return putFileIntegration(next, entry); });
        const bool isSound =
            isPut && entry.origin.doubt.isEmpty() && whyNobodyIsNotified({{}, {*document.integration(uid).second}}).isEmpty();
        if (!isSound)
            faulty.append(entry.point);
    }
    const auto positionOf = [&](const StoredIntegration &each) { return positions.value(each.uid, wanted.integrations.size()); };
    for (const QString &name : wanted.contactPoints) {
        StoredContactPoint *point = document.contactPoint(name);
        if (!point)
            continue;
        const bool isHeld = departures == Departures::Held || faulty.contains(name); // a mistaken entry may be what replaces one
        if (!isHeld)
            std::ranges::stable_sort(point->integrations, {}, positionOf); // a fallback is the next one
        std::erase_if(point->integrations,
                      [&](const StoredIntegration &each) { return !positions.contains(each.uid) && isTakenOut(each, name, isHeld); });
    }
}

/// For an integration that the files do not list in the contact point @p pointName. One that a user has added stays.
bool NotificationsUpdate::isTakenOut(const StoredIntegration &integration, const QString &pointName, bool isHeld)
{
    if (integration.provenance != provenanceOf(ChangedBy::File) && !fromFiles.find({caller.orgId, integration.uid})) {
        if (!isPlaceholder(integration))
            unread.rules().noteEdit("contact-point", caller.orgId, integration.uid);
        return false;
    }
    if (unread.names(integration.uid))
        return false;
    if (!isHeld && !unread.mayMention(integration.uid) && !mayBeUnread(pointName))
        return true;
    faults.append(heldIntegrationText(integration.uid, pointName));
    return false;
}

/// Their names distinguish them from those of users, also while they are editable.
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

/// Returns false if a tree of the files is not applied.
bool NotificationsUpdate::putTrees()
{
    bool isWhole = !wanted.hasUnreadPolicies && !wanted.hasUnreadTrees && !unread.mayMention(u"polic"_s);
    for (const FileEntry<NotificationPolicy> &tree : wanted.namedTrees) {
        const QString name = treeNameOf(tree.value);
        const auto put = [&](NotificationDocument &next) -> Result<void> {
            TRY(checkNewRoutes(tree, tree.value, findNamedTree(next.policies, name)));
            putNamedTree(next.policies, tree.value);
            next.treeProvenances[name] = provenanceOf(ChangedBy::File);
            return {};
        };
        isWhole &= attempt(tree.origin, userText("routing.namedTree", u"policy tree \"%1\""_s, name), put);
    }
    if (wanted.policies || (wanted.resetsPolicies && isWhole && !unread.names({})))
        isWhole &= note(wanted.policies ? wanted.policies->origin : EntryOrigin(), u"policies"_s, putPolicies());
    return isWhole;
}

/// Working routes must not be replaced by mistake, nor by routes to a contact point that cannot send. If @p stored is null, there are no
/// routes to lose, so the tree is applied and its other contact points are notified.
Result<void> NotificationsUpdate::checkNewRoutes(const FileEntry<NotificationPolicy> &entry, const NotificationPolicy &tree,
                                                 const NotificationPolicy *stored)
{
    if (stored && policyText(*stored) != policyText(tree))
        TRY(entry.origin.requireNoDoubt());
    for (const StoredContactPoint &point : document.contactPoints) {
        const bool isNewlyUsed = stored && !usesContactPoint(*stored, point.name);
        if (!usesContactPoint(tree, point.name) || (!isNewlyUsed && !point.integrations.empty()) || whyNobodyIsNotified(point).isEmpty())
            continue;
        const UserText problem =
            userText("provisioning.noValidIntegration",
                     u"the contact point %1 has no valid integration, so alerts that are routed to it reach nobody"_s, point.name);
        if (isNewlyUsed)
            return fail(ErrorCode::InvalidInput, problem);
        faults.append(withLabel(u"policies"_s, problem));
    }
    return {};
}

/// Sets the policy tree from the files, or resets it if they have none. Imported trees stay in front of it, so that shadow mode does not
/// start sending.
Result<void> NotificationsUpdate::putPolicies()
{
    const NotificationPolicy standard = defaultNotifications().policies, present = defaultTreeOf(document.policies);
    NotificationPolicy tree = withBranchesOf(document.policies, wanted.policies ? wanted.policies->value : standard);
    tree.matchers.clear(); // files often have matchers at the root, which must match every alert
    if (wanted.policies)
        TRY(checkNewRoutes(*wanted.policies, defaultTreeOf(tree), policyText(present) == policyText(standard) ? nullptr : &present));
    return wanted.policies || !defaultTreeOf(tree).routes.empty() ? service.setPolicies(caller, tree, ChangedBy::File)
                                                                  : service.resetPolicies(caller, ChangedBy::File);
}

void NotificationsUpdate::removeDeleted()
{
    const bool hasMistake = !faults.isEmpty() || std::ranges::any_of(wanted.integrations, [&](const FileIntegration &entry) {
        const StoredIntegration *stored = document.integration(entry.draft.integration.uid).second;
        return !stored || !whyNobodyIsNotified({{}, {*stored}}).isEmpty();
    });
    const ProvisionedNotifications kept = provided();
    const auto exists = [&](const QString &name) {
        return document.integration(name).second || std::ranges::count(document.muteTimings, name, &MuteTiming::name) > 0 ||
               std::ranges::count(document.templates, name, &NotificationTemplate::name) > 0;
    };
    const auto remove = [&](const QStringList &deleted, const QStringList &listed, const auto &removeOne) {
        for (const QString &name : deleted) {
            if (!listed.contains(name) && exists(name) && !unread.holdsDeletion(name, hasMistake))
                note(wanted.deletionOrigins.value(name), name, removeOne(name));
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
