#pragma once

#include "features/alerting/routing/integrationdraft.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/routing/provenance.h"
#include "model/principal.h"

namespace mdash {

/// Called in the transaction of each change, for the rules that refer to contact points and mute timings. An error fails the change.
using NotificationsObserver =
    std::function<Result<void>(const Principal &, const NotificationDocument &before, const NotificationDocument &after)>;

/// The objects of an organisation that provisioning files define: integration UIDs, names, and whether they define its policies.
struct ProvisionedNotifications
{
    QStringList integrations, muteTimings, templates;
    bool hasPolicies = false;
    QStringList trees{};
    bool hasInhibitRules = false;
};

/// Whether a whole configuration lists the named trees. If not, the stored ones are kept.
enum class NamedTrees { Omitted, Included };

/// Contact points, policies, mute timings and notification templates of an organisation. One per worker.
class NotificationsService
{
public:
    NotificationsService(NotificationConfigStore &store, NotificationsObserver follow) : m_store(store), m_follow(std::move(follow)) {}

    using Edit = std::function<Result<void>(NotificationDocument &)>;
    /// Applies @p edit and then @p also to the document, and stores a valid result in one transaction. Renames are propagated to rules.
    /// Fails with Conflict if a rule uses a removed object.
    Result<void> change(const Principal &caller, const Edit &edit, const Edit &also = {}, OnCorruption onCorruption = OnCorruption::Fail);

    /// One change() for all that @p work does through this service, which then edits the document that @p work gets. A call that fails
    /// leaves that document as it was. @p work may run more than once.
    Result<void> changeTogether(const Principal &caller, const Edit &work, const Edit &also, OnCorruption onCorruption);

    [[nodiscard]] Result<NotificationDocument> document(OrgId orgId) { return m_store.document(orgId); }
    /// The organisations that have saved a configuration.
    Result<void> unseal(OrgId orgId, NotificationDocument &earlier) { return m_store.unseal(orgId, earlier); }
    [[nodiscard]] Result<std::vector<OrgId>> organisations() { return m_store.organisations(); }

    /// Adds an integration to the named contact point, which is created if necessary. Returns the integration's UID.
    Result<QString> addIntegration(const Principal &caller, const QString &pointName, IntegrationDraft draft, ChangedBy changedBy,
                                   const Edit &also = {});
    /// Replaces the integration with the draft's UID. An unused @p pointName renames its whole contact point, and that of another contact
    /// point moves the integration there. References follow the last one that leaves. Fails with NotFound.
    Result<void> replaceIntegration(const Principal &caller, const QString &pointName, IntegrationDraft draft, ChangedBy changedBy,
                                    const Edit &also = {});
    /// Also succeeds if there is no such integration. Removing the last one removes its contact point, and fails with Conflict if a policy
    /// uses that.
    Result<void> removeIntegration(const Principal &caller, const QString &uid, ChangedBy changedBy, const Edit &also = {});

    Result<void> setPolicies(const Principal &caller, const NotificationPolicy &policies, ChangedBy changedBy);
    /// Restores the default policies, and recreates the default contact point if it is missing.
    Result<void> resetPolicies(const Principal &caller, ChangedBy changedBy);

    enum class Presence { New, Known, Either };
    /// Fails with NotFound or InvalidInput if the existence of the mute timing does not match @p presence.
    Result<void> setMuteTiming(const Principal &caller, const MuteTiming &muteTiming, Presence presence, ChangedBy changedBy);
    /// Also succeeds if there is no such mute timing. Fails with Conflict if a policy uses it.
    Result<void> removeMuteTiming(const Principal &caller, const QString &name, ChangedBy changedBy);

    Result<void> setTemplate(const Principal &caller, const NotificationTemplate &text, ChangedBy changedBy);
    Result<void> removeTemplate(const Principal &caller, const QString &name, ChangedBy changedBy);

    /// Replaces the whole configuration, deleting objects that are missing from @p wanted. @p drafts are its integrations, by contact
    /// point. Fails with Conflict if the document's version is not @p knownVersion.
    Result<void> replaceAll(const Principal &caller, const NotificationDocument &wanted,
                            std::vector<std::pair<QString, std::vector<IntegrationDraft>>> drafts, std::optional<qint64> knownVersion = {},
                            NamedTrees trees = NamedTrees::Omitted);
    /// Stores an @p earlier version as the next one, with the restrictions of a user edit. Returns the named trees that still differ.
    Result<QStringList> rollBackTo(const Principal &caller, const NotificationDocument &earlier, NamedTrees trees);
    Result<void> resetAll(const Principal &caller);
    /// Makes objects editable that came from files and are no longer in @p provided.
    Result<void> release(const Principal &caller, const ProvisionedNotifications &provided);

private:
    /// A change that also works if the stored document cannot be read.
    Result<void> overwrite(const Principal &caller, const Edit &edit) { return change(caller, edit, {}, OnCorruption::Salvage); }

    NotificationConfigStore &m_store;
    const NotificationsObserver m_follow;
    NotificationDocument *m_open = nullptr; // during changeTogether()
    bool m_checksEachEdit = false; // of that document
};

} // namespace mdash
