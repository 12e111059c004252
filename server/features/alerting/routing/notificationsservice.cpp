#include "features/alerting/routing/notificationsservice.h"

#include "base/try.h"
#include "features/alerting/routing/inhibitrules.h"
#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/routing/renaming.h"
#include "features/alerting/templates/templatelibrary.h"
#include "platform/crypto/random.h"

#include <QScopedValueRollback>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

UserText nameOfContactPoint(const QString &name)
{
    return userText("routing.namedContactPoint", u"contact point \"%1\""_s, name);
}

StoredContactPoint &contactPointNamed(NotificationDocument &document, const QString &name)
{
    if (StoredContactPoint *known = document.contactPoint(name))
        return *known;
    return document.contactPoints.emplace_back(StoredContactPoint{name, {}});
}

/// Removes the integration, and its contact point if that was the last one.
void extract(NotificationDocument &document, const QString &uid)
{
    const auto [point, integration] = document.integration(uid);
    point->integrations.erase(point->integrations.begin() + (integration - point->integrations.data()));
    if (point->integrations.empty())
        document.contactPoints.erase(document.contactPoints.begin() + (point - document.contactPoints.data()));
}

/// Adds @p wanted, or replaces the object with the same name.
template<class Named>
Result<void> setNamed(std::vector<Named> &all, Named wanted, ChangedBy changedBy, const UserText &what)
{
    wanted.provenance = provenanceOf(changedBy);
    const auto known = std::ranges::find(all, wanted.name, &Named::name);
    if (known == all.end()) {
        all.push_back(std::move(wanted));
        return {};
    }
    return checkProvenance(known->provenance, changedBy, what + u" \""_s + wanted.name + u'"').map([&] { *known = std::move(wanted); });
}

template<class Named>
Result<void> removeNamed(std::vector<Named> &all, const QString &name, ChangedBy changedBy, const UserText &what)
{
    const auto known = std::ranges::find(all, name, &Named::name);
    if (known == all.end())
        return {};
    return checkProvenance(known->provenance, changedBy, what + u" \""_s + name + u'"').map([&] { all.erase(known); });
}

/// Validates the mute timing, unless it equals the stored one. In that case it keeps the stored spelling.
Result<void> acceptMuteTiming(MuteTiming &muteTiming, const NotificationDocument &document)
{
    const auto stored = std::ranges::find(document.muteTimings, muteTiming.name, &MuteTiming::name);
    if (stored == document.muteTimings.end() || normalizedTimeIntervals(stored->intervals) != normalizedTimeIntervals(muteTiming.intervals))
        return checkTimeIntervals(muteTiming.intervals);
    muteTiming.intervals = stored->intervals;
    return {};
}

QStringList differingTrees(const NotificationPolicy &a, const NotificationPolicy &b)
{
    QStringList names = treeNamesIn(a) + treeNamesIn(b);
    names.removeDuplicates();
    names.removeIf([&](const QString &name) {
        const NotificationPolicy *first = findNamedTree(a, name), *second = findNamedTree(b, name);
        return first && second ? policyText(*first) == policyText(*second) : first == second;
    });
    return names;
}

Result<void> checkMarkedTrees(const NotificationDocument &before, const NotificationPolicy &after)
{
    const QStringList changed = differingTrees(before.policies, after);
    for (const auto &[name, provenance] : before.treeProvenances) {
        if (changed.contains(name))
            TRY(checkProvenance(provenance, ChangedBy::User, userText("routing.namedTree", u"policy tree \"%1\""_s, name)));
    }
    return {};
}

Result<void> checkMarkedInhibitRules(const NotificationDocument &before, const NotificationDocument &after)
{
    const std::vector<StoredInhibitRule> kept = storedInhibitRules(after);
    for (const StoredInhibitRule &rule : storedInhibitRules(before)) {
        const auto isSame = [&](const StoredInhibitRule &other) {
            return other.name == rule.name && other.provenance == rule.provenance &&
                   inhibitRuleJson(other.rule) == inhibitRuleJson(rule.rule);
        };
        if (!rule.provenance.isEmpty() && std::ranges::none_of(kept, isSame))
            TRY(checkProvenance(rule.provenance, ChangedBy::User, u"inhibit_rules \"%1\""_s.arg(rule.name)));
    }
    return {};
}

/// Checks that a user's edit @p after does not change the objects in @p before that came from files or the provisioning API.
Result<void> checkMarked(const NotificationDocument &before, NotificationDocument &after)
{
    TRY(checkMarkedTrees(before, after.policies));
    TRY(checkMarkedInhibitRules(before, after));
    if (policyText(defaultTreeOf(before.policies)) != policyText(defaultTreeOf(after.policies)))
        TRY(checkProvenance(before.policiesProvenance, ChangedBy::User, userText("routing.policyTree", u"the notification policy tree"_s)));
    for (const StoredContactPoint &point : before.contactPoints) {
        for (const StoredIntegration &each : point.integrations) {
            const auto [now, same] = after.integration(each.uid);
            const bool isSame = same && now->name == point.name && *same == each;
            TRY(isSame ? Result<void>() : checkProvenance(each.provenance, ChangedBy::User, nameOfContactPoint(point.name)));
        }
    }
    for (const MuteTiming &each : before.muteTimings) {
        const bool isSame = std::ranges::find(after.muteTimings, each) != after.muteTimings.end();
        TRY(isSame ? Result<void>()
                   : checkProvenance(each.provenance, ChangedBy::User,
                                     userText("routing.namedMuteTiming", u"mute timing \"%1\""_s, each.name)));
    }
    for (const NotificationTemplate &each : before.templates) {
        const auto now = std::ranges::find(after.templates, each.name, &NotificationTemplate::name);
        const bool isSame = now != after.templates.end() && now->text == each.text;
        TRY(isSame ? Result<void>()
                   : checkProvenance(each.provenance, ChangedBy::User, userText("routing.namedTemplate", u"template \"%1\""_s, each.name)));
    }
    return {};
}

template<class Named>
void keepMarksOf(const std::vector<Named> &before, std::vector<Named> &after)
{
    for (Named &each : after) {
        const auto known = std::ranges::find(before, each.name, &Named::name);
        each.provenance = known == before.end() ? QString() : known->provenance;
    }
}

/// Replaces @p document with a user's @p next. Users cannot change an object's provenance or shadow mode.
Result<void> replaceAsUser(NotificationDocument &document, NotificationDocument next, NamedTrees trees)
{
    for (StoredContactPoint &point : next.contactPoints) {
        if (const StoredContactPoint *known = document.contactPoint(point.name))
            point.isEmptied |= known->isEmptied;
        for (StoredIntegration &each : point.integrations) {
            const StoredIntegration *stored = document.integration(each.uid).second;
            each.provenance = stored ? stored->provenance : QString();
            each.isShadowed = stored ? stored->isShadowed : each.isShadowed;
        }
    }
    for (const NotificationTemplate &each : next.templates) {
        const bool isStored = std::ranges::find(document.templates, each.text, &NotificationTemplate::text) != document.templates.end();
        TRY(isStored ? Result<void>() : checkTemplate(u"template_files."_s + each.name, each.text));
    }
    next.policies = withShadowOf(document, std::move(next.policies));
    if (trees == NamedTrees::Omitted)
        next.policies = withNamedTreesOf(document.policies, std::move(next.policies));
    next.treeProvenances = document.treeProvenances;
    next.policiesProvenance = document.policiesProvenance;
    keepMarksOf(document.muteTimings, next.muteTimings);
    keepMarksOf(document.templates, next.templates);
    return checkMarked(document, next).map([&] { document = std::move(next); });
}

void followEmptyContactPoint(NotificationDocument &document, bool wasUsed)
{
    const bool isUsed = usesContactPoint(document.policies, emptyContactPoint);
    if (isUsed && !document.contactPoint(emptyContactPoint))
        document.contactPoints.push_back({emptyContactPoint, {}});
    if (wasUsed && !isUsed)
        std::erase_if(document.contactPoints,
                      [](const StoredContactPoint &each) { return each.name == emptyContactPoint && each.integrations.empty(); });
}

IntegrationPermissions integrationPermissionsOf(const Principal &caller)
{
    return {.isAdministrator = caller.role >= OrgRole::Admin};
}

} // namespace

Result<void> NotificationsService::change(const Principal &caller, const Edit &edit, const Edit &also, OnCorruption onCorruption)
{
    if (m_open && !m_checksEachEdit)
        return edit(*m_open);
    if (m_open) {
        NotificationDocument next = *m_open;
        TRY(edit(next));
        TRY(checkNotifications(next));
        if (policyText(next.policies) != policyText(m_open->policies))
            TRY(checkGroupIntervals(next.policies));
        *m_open = std::move(next);
        return {};
    }
    const auto checkedEdit = [&](NotificationDocument &document) {
        const NotificationDocument before = document;
        return edit(document)
            .and_then([&] { return checkNotifications(document); })
            .and_then([&] { return also ? also(document) : Result<void>(); })
            .and_then([&] { return m_follow(caller, before, document); })
            .map([&] { followEmptyContactPoint(document, usesContactPoint(before.policies, emptyContactPoint)); });
    };
    return m_store.change(caller.orgId, caller.login, checkedEdit, onCorruption);
}

/// Checking each edit takes the square of the time, so it is done only to find an invalid one.
Result<void> NotificationsService::changeTogether(const Principal &caller, const Edit &work, const Edit &also, OnCorruption onCorruption)
{
    const auto edit = [&](NotificationDocument &document) -> Result<void> {
        const NotificationDocument before = document;
        const QScopedValueRollback open(m_open, &document);
        m_checksEachEdit = false;
        TRY(work(document));
        if (checkNotifications(document) && checkGroupIntervals(document.policies))
            return {};
        document = before;
        m_checksEachEdit = true;
        return work(document);
    };
    return change(caller, edit, also, onCorruption);
}

Result<QString> NotificationsService::addIntegration(const Principal &caller, const QString &pointName, IntegrationDraft draft,
                                                     ChangedBy changedBy, const Edit &also)
{
    if (draft.integration.uid.isEmpty())
        draft.integration.uid = randomUid();
    draft.integration.provenance = provenanceOf(changedBy);
    TRY(encryptSecrets(m_store, caller.orgId, draft));
    const auto integration = TRY(completed(draft, nullptr, integrationPermissionsOf(caller)));
    TRY(change(
        caller,
        [&](NotificationDocument &document) -> Result<void> {
            contactPointNamed(document, pointName).integrations.push_back(integration);
            return {};
        },
        also));
    return draft.integration.uid;
}

Result<void> NotificationsService::replaceIntegration(const Principal &caller, const QString &pointName, IntegrationDraft draft,
                                                      ChangedBy changedBy, const Edit &also)
{
    const QString uid = draft.integration.uid;
    draft.integration.provenance = provenanceOf(changedBy);
    auto encrypted = m_store.document(caller.orgId).and_then([&](NotificationDocument document) {
        return keepSameSecrets(m_store, caller.orgId, draft, document.integration(uid).second);
    });
    encrypted = encrypted.and_then([&] { return encryptSecrets(m_store, caller.orgId, draft); });
    if (!encrypted)
        return encrypted;
    return change(
        caller,
        [&](NotificationDocument &document) -> Result<void> {
            const auto [point, stored] = document.integration(uid);
            if (!stored)
                return fail(ErrorCode::NotFound,
                            userText("routing.contactPointUidNotFound", u"object not found: contact point with uid '%1' not found"_s, uid));
            TRY(checkProvenance(stored->provenance, changedBy, nameOfContactPoint(point->name)));
            const auto wanted = TRY(completed(draft, stored, integrationPermissionsOf(caller)));
            const auto mayRename = [&](const StoredIntegration &each) {
                return checkProvenance(each.provenance, changedBy, {}).has_value();
            };
            const bool isRenamed = !document.contactPoint(pointName) && std::ranges::all_of(point->integrations, mayRename);
            *stored = wanted;
            if (point->name == pointName)
                return {};
            if (isRenamed || point->integrations.size() == 1) {
                renameOrMergeContactPoint(document, *point, pointName);
                return {};
            }
            extract(document, uid);
            contactPointNamed(document, pointName).integrations.push_back(wanted);
            return {};
        },
        also);
}

Result<void> NotificationsService::removeIntegration(const Principal &caller, const QString &uid, ChangedBy changedBy, const Edit &also)
{
    return change(
        caller,
        [&](NotificationDocument &document) -> Result<void> {
            const auto [point, stored] = document.integration(uid);
            if (!stored)
                return {};
            const QString name = point->name;
            TRY(checkProvenance(stored->provenance, changedBy, nameOfContactPoint(name)));
            if (point->integrations.size() == 1 && usesContactPoint(document.policies, name))
                return fail(ErrorCode::Conflict,
                            userText("routing.usedByPolicy", u"%1 is used by a notification policy: change the policy first"_s,
                                     nameOfContactPoint(name)),
                            u"alerting.contactPointInUse"_s);
            extract(document, uid);
            return {};
        },
        also);
}

Result<void> NotificationsService::setPolicies(const Principal &caller, const NotificationPolicy &policies, ChangedBy changedBy)
{
    return overwrite(caller, [&](NotificationDocument &document) {
        return checkProvenance(document.policiesProvenance, changedBy, userText("routing.policyTree", u"the notification policy tree"_s))
            .and_then([&] { return checkMarkedTrees(document, withNamedTreesOf(document.policies, policies)); })
            .map([&] { setDefaultTree(document, policies, provenanceOf(changedBy)); });
    });
}

Result<void> NotificationsService::resetPolicies(const Principal &caller, ChangedBy changedBy)
{
    return overwrite(caller, [&](NotificationDocument &document) {
        return checkProvenance(document.policiesProvenance, changedBy, userText("routing.policyTree", u"the notification policy tree"_s))
            .map([&] { resetDefaultTree(document); });
    });
}

Result<void> NotificationsService::setMuteTiming(const Principal &caller, const MuteTiming &muteTiming, Presence presence,
                                                 ChangedBy changedBy)
{
    return change(caller, [&](NotificationDocument &document) -> Result<void> {
        const bool isKnown = std::ranges::find(document.muteTimings, muteTiming.name, &MuteTiming::name) != document.muteTimings.end();
        if (!isKnown && presence == Presence::Known)
            return fail(ErrorCode::NotFound,
                        userText("provisioning.muteTimingNotFound", u"there is no mute timing \"%1\""_s, muteTiming.name));
        if (isKnown && presence == Presence::New)
            return fail(ErrorCode::InvalidInput,
                        userText("routing.muteTimingExists",
                                 u"invalid object specification: a mute timing with this name already exists: \"%1\""_s, muteTiming.name));
        MuteTiming accepted = muteTiming;
        TRY(acceptMuteTiming(accepted, document));
        return setNamed(document.muteTimings, accepted, changedBy, userText("routing.muteTiming", u"mute timing"_s));
    });
}

Result<void> NotificationsService::removeMuteTiming(const Principal &caller, const QString &name, ChangedBy changedBy)
{
    return change(caller, [&](NotificationDocument &document) -> Result<void> {
        if (usesMuteTiming(document.policies, name))
            return fail(ErrorCode::Conflict,
                        userText("routing.muteTimingInUse",
                                 u"mute timing \"%1\" is used by a notification policy: change the policy first"_s, name),
                        u"alerting.muteTimingInUse"_s);
        return removeNamed(document.muteTimings, name, changedBy, userText("routing.muteTiming", u"mute timing"_s));
    });
}

Result<void> NotificationsService::setTemplate(const Principal &caller, const NotificationTemplate &text, ChangedBy changedBy)
{
    return change(caller, [&](NotificationDocument &document) { return setNamed(document.templates, text, changedBy, u"template"_s); });
}

Result<void> NotificationsService::removeTemplate(const Principal &caller, const QString &name, ChangedBy changedBy)
{
    return change(caller, [&](NotificationDocument &document) { return removeNamed(document.templates, name, changedBy, u"template"_s); });
}

Result<void> NotificationsService::replaceAll(const Principal &caller, const NotificationDocument &wanted,
                                              std::vector<std::pair<QString, std::vector<IntegrationDraft>>> drafts,
                                              std::optional<qint64> knownVersion, NamedTrees trees)
{
    for (auto &[name, integrations] : drafts) {
        for (IntegrationDraft &draft : integrations) {
            if (draft.integration.uid.isEmpty())
                draft.integration.uid = randomUid();
            TRY(encryptSecrets(m_store, caller.orgId, draft));
        }
    }
    return overwrite(caller, [&](NotificationDocument &document) -> Result<void> {
        if (knownVersion && *knownVersion != document.version)
            return fail(
                ErrorCode::Conflict,
                userText(
                    "routing.configurationConflict",
                    u"the configuration was changed by someone else: your edit is based on version %1, and the current version is %2"_s,
                    *knownVersion, document.version),
                u"alerting.versionMismatch"_s);
        NotificationDocument next = wanted;
        for (MuteTiming &muteTiming : next.muteTimings)
            TRY(acceptMuteTiming(muteTiming, document));
        for (const auto &[name, integrations] : drafts) {
            StoredContactPoint &point = next.contactPoints.emplace_back(StoredContactPoint{name, {}});
            for (const IntegrationDraft &draft : integrations) {
                const StoredIntegration *stored = document.integration(draft.integration.uid).second;
                auto integration = TRY(completed(draft, stored, integrationPermissionsOf(caller)));
                point.integrations.push_back(std::move(integration));
            }
        }
        return replaceAsUser(document, std::move(next), trees);
    });
}

Result<QStringList> NotificationsService::rollBackTo(const Principal &caller, const NotificationDocument &earlier, NamedTrees trees)
{
    QStringList differing;
    TRY(overwrite(caller, [&](NotificationDocument &document) {
        NotificationDocument next = earlier;
        if (trees == NamedTrees::Omitted) {
            next.policies = defaultTreeOf(earlier.policies);
            differing = differingTrees(document.policies, earlier.policies);
        }
        return replaceAsUser(document, std::move(next), trees);
    }));
    return differing;
}

Result<void> NotificationsService::release(const Principal &caller, const ProvisionedNotifications &provided)
{
    return change(caller, [&](NotificationDocument &document) -> Result<void> {
        const auto free = [](QString &provenance, bool isProvided) {
            if (provenance == "file"_L1 && !isProvided)
                provenance.clear();
        };
        for (StoredContactPoint &point : document.contactPoints) {
            for (StoredIntegration &each : point.integrations)
                free(each.provenance, provided.integrations.contains(each.uid));
        }
        for (MuteTiming &each : document.muteTimings)
            free(each.provenance, provided.muteTimings.contains(each.name));
        for (NotificationTemplate &each : document.templates)
            free(each.provenance, provided.templates.contains(each.name));
        for (auto &[name, provenance] : document.treeProvenances)
            free(provenance, provided.trees.contains(name));
        free(document.policiesProvenance, provided.hasPolicies);
        for (const StoredInhibitRule &each : storedInhibitRules(document)) {
            if (each.provenance == "file"_L1 && !provided.hasInhibitRules)
                setInhibitRule(document, each.name, withMembersOfObject(each.json, {{"provenance", R"("")"}}));
        }
        return {};
    });
}

Result<void> NotificationsService::resetAll(const Principal &caller)
{
    return overwrite(caller, [&](NotificationDocument &document) {
        NotificationDocument standard = defaultNotifications();
        standard.policies = withShadowOf(document, withNamedTreesOf(document.policies, std::move(standard.policies)));
        standard.treeProvenances = document.treeProvenances;
        const NotificationPolicy trees = withNamedTreesOf(document.policies, {}); // they keep what they use
        if (usesContactPoint(trees, defaultContactPoint))
            standard.contactPoints.clear();
        std::ranges::copy_if(document.contactPoints, std::back_inserter(standard.contactPoints),
                             [&](const StoredContactPoint &each) { return usesContactPoint(trees, each.name); });
        std::ranges::copy_if(document.muteTimings, std::back_inserter(standard.muteTimings),
                             [&](const MuteTiming &each) { return usesMuteTiming(trees, each.name); });
        if (!trees.routes.empty())
            standard.templates = document.templates;
        return checkMarked(document, standard).map([&] { document = std::move(standard); });
    });
}

} // namespace mdash
