#include "features/alerting/routing/notificationsservice.h"

#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/templates/templatelibrary.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString nameOfPoint(const QString &name)
{
    return u"contact point \"%1\""_s.arg(name);
}

StoredContactPoint &contactPointNamed(NotificationDocument &document, const QString &name)
{
    if (StoredContactPoint *known = document.contactPoint(name))
        return *known;
    return document.contactPoints.emplace_back(StoredContactPoint{name, {}});
}

/// Takes the integration out; its contact point goes with the last one.
void takeOut(NotificationDocument &document, const QString &uid)
{
    const auto [point, integration] = document.integration(uid);
    point->integrations.erase(point->integrations.begin() + (integration - point->integrations.data()));
    if (point->integrations.empty())
        document.contactPoints.erase(document.contactPoints.begin() + (point - document.contactPoints.data()));
}

void renameReceiver(NotificationPolicy &policy, const QString &former, const QString &name)
{
    if (policy.receiver == former)
        policy.receiver = name;
    for (NotificationPolicy &each : policy.routes)
        renameReceiver(each, former, name);
}

void renameFallbacks(NotificationDocument &document, const QString &former, const QString &name)
{
    std::string quoted;
    JsonWriter(quoted).value(name);
    for (StoredContactPoint &point : document.contactPoints) {
        for (StoredIntegration &each : point.integrations) {
            if (const auto settings = JsonDocument::parse(each.settings); settings && settings->root()["fallbackTo"].text() == former)
                each.settings = withMembersOfObject(each.settings, {{"fallbackTo", quoted}});
        }
    }
}

/// Sets or replaces what has the name of @p wanted.
template<class Named>
Result<void> setNamed(std::vector<Named> &all, Named wanted, ChangedBy way, const QString &what)
{
    wanted.provenance = provenanceOf(way);
    const auto known = std::ranges::find(all, wanted.name, &Named::name);
    if (known == all.end()) {
        all.push_back(std::move(wanted));
        return {};
    }
    return checkProvenance(known->provenance, way, u"%1 \"%2\""_s.arg(what, wanted.name)).map([&] { *known = std::move(wanted); });
}

template<class Named>
Result<void> removeNamed(std::vector<Named> &all, const QString &name, ChangedBy way, const QString &what)
{
    const auto known = std::ranges::find(all, name, &Named::name);
    if (known == all.end())
        return {};
    return checkProvenance(known->provenance, way, u"%1 \"%2\""_s.arg(what, name)).map([&] { all.erase(known); });
}

/// Validates @p timing, unless it is the stored one, whose spelling it then keeps.
Result<void> acceptTiming(MuteTiming &timing, const NotificationDocument &document)
{
    const auto stored = std::ranges::find(document.muteTimings, timing.name, &MuteTiming::name);
    if (stored == document.muteTimings.end() || normalizedTimeIntervals(stored->intervals) != normalizedTimeIntervals(timing.intervals))
        return checkTimeIntervals(timing.intervals);
    timing.intervals = stored->intervals;
    return {};
}

/// Whether people's @p after leaves alone what files and the provisioning API made in @p before.
Result<void> checkMarked(const NotificationDocument &before, NotificationDocument &after)
{
    if (policyText(before.policies) != policyText(after.policies)) {
        if (auto allowed = checkProvenance(before.policiesProvenance, ChangedBy::People, u"the tree of notification policies"_s); !allowed)
            return allowed;
    }
    for (const StoredContactPoint &point : before.contactPoints) {
        for (const StoredIntegration &each : point.integrations) {
            const auto [now, same] = after.integration(each.uid);
            const bool isSame = same && now->name == point.name && *same == each;
            if (auto allowed = isSame ? Result<void>() : checkProvenance(each.provenance, ChangedBy::People, nameOfPoint(point.name));
                !allowed)
                return allowed;
        }
    }
    for (const MuteTiming &each : before.muteTimings) {
        const bool isSame = std::ranges::find(after.muteTimings, each) != after.muteTimings.end();
        if (auto allowed =
                isSame ? Result<void>() : checkProvenance(each.provenance, ChangedBy::People, u"mute timing \"%1\""_s.arg(each.name));
            !allowed)
            return allowed;
    }
    for (const MessageTemplate &each : before.templates) {
        const auto now = std::ranges::find(after.templates, each.name, &MessageTemplate::name);
        const bool isSame = now != after.templates.end() && now->text == each.text;
        if (auto allowed =
                isSame ? Result<void>() : checkProvenance(each.provenance, ChangedBy::People, u"template \"%1\""_s.arg(each.name));
            !allowed)
            return allowed;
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

/// People put @p next in the place of @p document. Whose a thing is, and whether it is on trial, is not theirs to say.
Result<void> replaceAsPeople(NotificationDocument &document, NotificationDocument next)
{
    for (StoredContactPoint &point : next.contactPoints) {
        for (StoredIntegration &each : point.integrations) {
            const StoredIntegration *stored = document.integration(each.uid).second;
            each.provenance = stored ? stored->provenance : QString();
            each.isWithheld = stored ? stored->isWithheld : each.isWithheld;
        }
    }
    for (const MessageTemplate &each : next.templates) {
        const bool isStored = std::ranges::find(document.templates, each.text, &MessageTemplate::text) != document.templates.end();
        if (auto readable = isStored ? Result<void>() : checkTemplate(u"template_files."_s + each.name, each.text); !readable)
            return readable;
    }
    next.policies = withTrialOf(document, std::move(next.policies));
    next.policiesProvenance = document.policiesProvenance;
    keepMarksOf(document.muteTimings, next.muteTimings);
    keepMarksOf(document.templates, next.templates);
    return checkMarked(document, next).map([&] { document = std::move(next); });
}

IntegrationPermissions integrationPermissionsOf(const Principal &caller)
{
    return {.isAdministrator = caller.role >= OrgRole::Admin};
}

} // namespace

Result<void> NotificationsService::change(const Principal &caller, const Edit &edit, const Edit &also, IfDamaged ifDamaged)
{
    const auto checkedEdit = [&](NotificationDocument &document) {
        const NotificationDocument before = document;
        return edit(document)
            .and_then([&] { return checkNotifications(document); })
            .and_then([&] { return also ? also(document) : Result<void>(); })
            .and_then([&] { return m_follow(caller, before, document); });
    };
    return m_store.change(caller.orgId, caller.login, checkedEdit, ifDamaged);
}

Result<QString> NotificationsService::addIntegration(const Principal &caller, const QString &pointName, IntegrationDraft draft,
                                                     ChangedBy way, const Edit &also)
{
    if (draft.integration.uid.isEmpty())
        draft.integration.uid = randomUid();
    draft.integration.provenance = provenanceOf(way);
    const auto integration =
        sealSecrets(m_store, caller.orgId, draft).and_then([&] { return completed(draft, nullptr, integrationPermissionsOf(caller)); });
    if (!integration)
        return tl::unexpected(integration.error());
    return change(
               caller,
               [&](NotificationDocument &document) -> Result<void> {
                   contactPointNamed(document, pointName).integrations.push_back(*integration);
                   return {};
               },
               also)
        .map([&] { return draft.integration.uid; });
}

Result<void> NotificationsService::replaceIntegration(const Principal &caller, const QString &pointName, IntegrationDraft draft,
                                                      ChangedBy way, const Edit &also)
{
    const QString uid = draft.integration.uid;
    draft.integration.provenance = provenanceOf(way);
    auto sealed = m_store.document(caller.orgId).and_then([&](NotificationDocument document) {
        return keepSameSecrets(m_store, caller.orgId, draft, document.integration(uid).second);
    });
    sealed = sealed.and_then([&] { return sealSecrets(m_store, caller.orgId, draft); });
    if (!sealed)
        return sealed;
    return change(
        caller,
        [&](NotificationDocument &document) -> Result<void> {
            const auto [point, stored] = document.integration(uid);
            if (!stored)
                return fail(ErrorCode::NotFound, u"object not found: contact point with uid '%1' not found"_s.arg(uid));
            if (auto allowed = checkProvenance(stored->provenance, way, nameOfPoint(point->name)); !allowed)
                return allowed;
            const auto wanted = completed(draft, stored, integrationPermissionsOf(caller));
            if (!wanted)
                return tl::unexpected(wanted.error());
            if (point->name != pointName && point->integrations.size() == 1 && !document.contactPoint(pointName)) {
                renameReceiver(document.policies, point->name, pointName);
                renameFallbacks(document, point->name, pointName);
                point->name = pointName;
            }
            if (point->name == pointName) {
                *stored = *wanted;
                return {};
            }
            takeOut(document, uid);
            contactPointNamed(document, pointName).integrations.push_back(*wanted);
            return {};
        },
        also);
}

Result<void> NotificationsService::putIntegration(const Principal &caller, const QString &pointName, const IntegrationDraft &draft,
                                                  ChangedBy way)
{
    const auto done = replaceIntegration(caller, pointName, draft, way);
    const bool isNew = !done && done.error().code == ErrorCode::NotFound;
    return isNew ? addIntegration(caller, pointName, draft, way).map([](const QString &) {}) : done;
}

Result<void> NotificationsService::removeIntegration(const Principal &caller, const QString &uid, ChangedBy way, const Edit &also)
{
    return change(
        caller,
        [&](NotificationDocument &document) -> Result<void> {
            const auto [point, stored] = document.integration(uid);
            if (!stored)
                return {};
            const QString name = point->name;
            if (auto allowed = checkProvenance(stored->provenance, way, nameOfPoint(name)); !allowed)
                return allowed;
            if (point->integrations.size() == 1 && usesContactPoint(document.policies, name))
                return fail(ErrorCode::Conflict, u"%1 is used by a notification policy: change that first"_s.arg(nameOfPoint(name)),
                            u"alerting.contactPointInUse"_s);
            takeOut(document, uid);
            return {};
        },
        also);
}

Result<void> NotificationsService::setPolicies(const Principal &caller, const NotificationPolicy &policies, ChangedBy way)
{
    return overwrite(caller, [&](NotificationDocument &document) {
        return checkProvenance(document.policiesProvenance, way, u"the tree of notification policies"_s).map([&] {
            document.policies = withTrialOf(document, policies);
            document.policiesProvenance = provenanceOf(way);
        });
    });
}

Result<void> NotificationsService::resetPolicies(const Principal &caller, ChangedBy way)
{
    return overwrite(caller, [&](NotificationDocument &document) {
        return checkProvenance(document.policiesProvenance, way, u"the tree of notification policies"_s).map([&] {
            NotificationDocument standard = defaultNotifications();
            if (!document.contactPoint(defaultContactPoint))
                document.contactPoints.push_back(std::move(standard.contactPoints.front()));
            document.policies = withTrialOf(document, std::move(standard.policies));
            document.policiesProvenance.clear();
        });
    });
}

Result<void> NotificationsService::setMuteTiming(const Principal &caller, const MuteTiming &timing, Presence presence, ChangedBy way)
{
    return change(caller, [&](NotificationDocument &document) -> Result<void> {
        const bool isKnown = std::ranges::find(document.muteTimings, timing.name, &MuteTiming::name) != document.muteTimings.end();
        if (!isKnown && presence == Presence::Known)
            return fail(ErrorCode::NotFound, u"there is no mute timing \"%1\""_s.arg(timing.name));
        if (isKnown && presence == Presence::New)
            return fail(ErrorCode::InvalidInput,
                        u"invalid object specification: a mute timing with this name already exists: \"%1\""_s.arg(timing.name));
        MuteTiming accepted = timing;
        return acceptTiming(accepted, document).and_then([&] { return setNamed(document.muteTimings, accepted, way, u"mute timing"_s); });
    });
}

Result<void> NotificationsService::removeMuteTiming(const Principal &caller, const QString &name, ChangedBy way)
{
    return change(caller, [&](NotificationDocument &document) -> Result<void> {
        if (usesTiming(document.policies, name))
            return fail(ErrorCode::Conflict, u"mute timing \"%1\" is used by a notification policy: change that first"_s.arg(name),
                        u"alerting.muteTimingInUse"_s);
        return removeNamed(document.muteTimings, name, way, u"mute timing"_s);
    });
}

Result<void> NotificationsService::setTemplate(const Principal &caller, const MessageTemplate &text, ChangedBy way)
{
    return change(caller, [&](NotificationDocument &document) { return setNamed(document.templates, text, way, u"template"_s); });
}

Result<void> NotificationsService::removeTemplate(const Principal &caller, const QString &name, ChangedBy way)
{
    return change(caller, [&](NotificationDocument &document) { return removeNamed(document.templates, name, way, u"template"_s); });
}

Result<void> NotificationsService::replaceAll(const Principal &caller, const NotificationDocument &wanted,
                                              std::vector<std::pair<QString, std::vector<IntegrationDraft>>> drafts,
                                              std::optional<qint64> knownVersion)
{
    for (auto &[name, integrations] : drafts) {
        for (IntegrationDraft &draft : integrations) {
            if (draft.integration.uid.isEmpty())
                draft.integration.uid = randomUid();
            if (auto sealed = sealSecrets(m_store, caller.orgId, draft); !sealed)
                return sealed;
        }
    }
    return overwrite(caller, [&](NotificationDocument &document) -> Result<void> {
        if (knownVersion && *knownVersion != document.version)
            return fail(
                ErrorCode::Conflict,
                u"the configuration was changed by somebody else: this edit is of version %1, and it has version %2"_s.arg(*knownVersion)
                    .arg(document.version),
                u"alerting.versionMismatch"_s);
        NotificationDocument next = wanted;
        for (MuteTiming &timing : next.muteTimings) {
            if (auto accepted = acceptTiming(timing, document); !accepted)
                return accepted;
        }
        for (const auto &[name, integrations] : drafts) {
            StoredContactPoint &point = next.contactPoints.emplace_back(StoredContactPoint{name, {}});
            for (const IntegrationDraft &draft : integrations) {
                const StoredIntegration *stored = document.integration(draft.integration.uid).second;
                auto integration = completed(draft, stored, integrationPermissionsOf(caller));
                if (!integration)
                    return tl::unexpected(integration.error());
                point.integrations.push_back(*std::move(integration));
            }
        }
        return replaceAsPeople(document, std::move(next));
    });
}

Result<void> NotificationsService::goBackTo(const Principal &caller, const NotificationDocument &earlier)
{
    return overwrite(caller, [&](NotificationDocument &document) { return replaceAsPeople(document, earlier); });
}

Result<void> NotificationsService::release(const Principal &caller, const NotificationMarks &provided)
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
        for (MessageTemplate &each : document.templates)
            free(each.provenance, provided.templates.contains(each.name));
        free(document.policiesProvenance, provided.hasPolicies);
        return {};
    });
}

Result<void> NotificationsService::resetAll(const Principal &caller)
{
    return overwrite(caller, [&](NotificationDocument &document) {
        NotificationDocument standard = defaultNotifications();
        standard.policies = withTrialOf(document, std::move(standard.policies));
        return checkMarked(document, standard).map([&] { document = std::move(standard); });
    });
}

} // namespace mdash
