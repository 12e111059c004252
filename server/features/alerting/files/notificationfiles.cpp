#include "features/alerting/files/notificationfiles.h"

#include "base/try.h"
#include "features/alerting/files/integrationidentity.h"
#include "features/alerting/files/notificationsupdate.h"
#include "features/alerting/routing/inhibitrules.h"
#include "features/alerting/routing/originbranches.h"
#include "features/alerting/routing/policytrees.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QSet<QString> NotificationFiles::subjectsOf(const YamlValue &document) const
{
    return ProvisionedKind::subjectsOf(document) + m_ruleFiles.subjectsOf(document);
}

void NotificationFiles::check(const std::vector<ProvisioningFile> &files, UnreadItems &unread,
                              std::map<OrgId, NotificationDocument> &documents)
{
    for (const auto &[orgId, wanted] : readFileNotifications(files, unread)) {
        NotificationDocument &document = documents.try_emplace(orgId, defaultNotifications()).first->second;
        wanted.putEmptyContactPoints(document);
        for (const FileIntegration &entry : wanted.integrations) {
            const IntegrationDraft &draft = entry.draft;
            if (StoredContactPoint *point = document.contactPoint(entry.point)) {
                const StoredIntegration *stored = document.integration(draft.integration.uid).second;
                StoredIntegration integration = withoutSecretValues(draft);
                integration.lostSecrets = stored ? stored->lostSecrets : draft.redacted;
                std::erase_if(integration.lostSecrets, [&](const std::string &secret) { return draft.secrets.contains(secret); });
                std::erase_if(point->integrations, [&](const StoredIntegration &each) { return each.uid == integration.uid; });
                point->integrations.push_back(std::move(integration));
            }
        }
        for (const FileEntry<NotificationPolicy> &tree : wanted.namedTrees)
            putNamedTree(document.policies, tree.value);
        if (wanted.policies)
            setDefaultTree(document, withBranchesOf(document.policies, wanted.policies->value), {});
    }
}

Result<bool> NotificationFiles::hasProvisioned()
{
    const QString file = provenanceOf(ChangedBy::File);
    const auto hasAny = [&](const auto &objects) {
        return std::ranges::any_of(objects, [&](const auto &each) { return each.provenance == file; });
    };
    const auto known = TRY(m_notifications.organisations());
    return std::ranges::any_of(known, [&](OrgId orgId) {
        const NotificationDocument document = m_notifications.document(orgId).value_or(NotificationDocument());
        const bool hasTree = std::ranges::any_of(document.treeProvenances, [&](const auto &each) { return each.second == file; });
        return document.policiesProvenance == file || hasTree || hasAny(document.muteTimings) || hasAny(document.templates) ||
               hasAny(storedInhibitRules(document)) ||
               std::ranges::any_of(document.contactPoints, hasAny, &StoredContactPoint::integrations);
    });
}

Result<bool> NotificationFiles::apply(const std::vector<ProvisioningFile> &files, UnreadItems &unread, const ProvisioningRules &rules)
{
    if (rules.isElsewhere(folder()))
        return true;
    auto all = readFileNotifications(files, unread);
    const auto known = TRY(m_notifications.organisations());
    for (const OrgId orgId : known)
        all.try_emplace(orgId);
    TRY(m_fromFiles.load());
    bool isComplete = true;
    for (auto &[orgId, wanted] : all) {
        const auto faults = applyTo(orgId, std::move(wanted), files, unread);
        if (!faults)
            rules.report(EntryOrigin().notApplied(
                userText("provisioning.notificationsOf", u"the notification settings of organisation %1"_s, orgId.value), faults.error()));
        for (const UserText &fault : faults.value_or(UserTextList()))
            rules.report(fault);
        isComplete = isComplete && faults && faults->isEmpty();
    }
    return isComplete;
}

Result<UserTextList> NotificationFiles::applyTo(OrgId orgId, FileNotifications wanted, const std::vector<ProvisioningFile> &files,
                                                const UnreadItems &unread)
{
    const Principal caller = provisioner(orgId);
    TRY(prepareIntegrations(orgId, wanted, unread.rules()));
    UserTextList faults;
    NotificationDocument before;
    const auto update = [&](NotificationDocument &document) {
        before = document;
        NotificationsUpdate attempt{m_notifications, document, wanted, caller, unread, m_fromFiles};
        attempt.run();
        faults = attempt.faults;
        return Result<void>();
    };
    const auto updateRules = [&](const NotificationDocument &document) {
        return notificationsText(document) == notificationsText(before) ? Result<void>()
                                                                        : m_ruleFiles.applyReferences(orgId, files, unread, document);
    };
    const OnCorruption onCorruption = wanted.policies || wanted.resetsPolicies ? OnCorruption::Salvage : OnCorruption::Fail;
    if (const auto done = m_notifications.changeTogether(caller, update, updateRules, onCorruption); !done) {
        const QString deleted =
            (std::exchange(wanted.deletedIntegrations, {}) + std::exchange(wanted.deletedMuteTimings, {})).join(", "_L1);
        if (done.error().code != ErrorCode::Conflict || deleted.isEmpty()) // otherwise a rule still uses what is to be deleted
            return tl::unexpected(done.error());
        TRY(m_notifications.changeTogether(caller, update, updateRules, onCorruption));
        faults.append(EntryOrigin().notApplied(deleted, done.error()));
    }
    NotificationDocument stored = TRY(m_notifications.document(orgId));
    const auto isKeptPoint = [&](const StoredContactPoint &each) { return stored.contactPoint(each.name) != nullptr; };
    const auto isKeptTiming = [&](const auto &each) { return std::ranges::count(stored.muteTimings, each.name, &MuteTiming::name) > 0; };
    if (!std::ranges::all_of(before.contactPoints, isKeptPoint) || !std::ranges::all_of(before.muteTimings, isKeptTiming))
        unread.rules().noteLostName();
    for (const FileIntegration &each : wanted.integrations) {
        if (stored.integration(each.draft.integration.uid).second)
            TRY(m_fromFiles.put({orgId, each.draft.integration.uid}, {}));
    }
    TRY(m_fromFiles.removeIf([&](const AppliedEntries::Key &key) { return key.first == orgId && !stored.integration(key.second).second; }));
    return faults;
}

/// Encrypting may create the organisation's data key, so it comes before the transaction.
Result<void> NotificationFiles::prepareIntegrations(OrgId orgId, FileNotifications &wanted, const ProvisioningRules &rules)
{
    auto stored = m_notifications.document(orgId);
    if (!stored && stored.error().code != ErrorCode::Internal) // the files can replace a corrupt one
        return tl::unexpected(stored.error());
    NotificationDocument document = std::move(stored).value_or(NotificationDocument());
    for (const FileIntegration &each : identifyIntegrations(wanted, document, m_store, orgId)) {
        const UserText problem =
            userText("routing.contactPointUidExists", u"a contact point with uid \"%1\" already exists"_s, each.draft.integration.uid);
        rules.report(each.origin.notApplied(each.point, {ErrorCode::Conflict, problem}));
        wanted.faultyContactPoints.append(each.point);
    }
    for (FileIntegration &each : wanted.integrations) {
        const auto compared = keepSameSecrets(m_store, orgId, each.draft, document.integration(each.draft.integration.uid).second);
        if (!compared && compared.error().code != ErrorCode::Internal) // a secret whose key is lost is replaced
            return compared;
        TRY(encryptSecrets(m_store, orgId, each.draft));
    }
    return {};
}

} // namespace mdash
