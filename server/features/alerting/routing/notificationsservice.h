#pragma once

#include "features/alerting/routing/integrationdraft.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/routing/provenance.h"
#include "model/principal.h"

namespace mdash {

/// Called in the transaction of each change, which fails with it: for the rules that name contact points and timings.
using NotificationsFollower =
    std::function<Result<void>(const Principal &, const NotificationDocument &before, const NotificationDocument &after)>;

/// What provisioning files have of an organisation: uids of integrations, names, and whether they have its policies.
struct NotificationMarks
{
    QStringList integrations, muteTimings, templates;
    bool hasPolicies = false;
};

/// Contact points, policies, mute timings and message templates of an organisation. One per worker.
class NotificationsService
{
public:
    NotificationsService(NotificationConfigStore &store, NotificationsFollower follow) : m_store(store), m_follow(std::move(follow)) {}

    using Edit = std::function<Result<void>(NotificationDocument &)>;
    /// Stores what @p edit and then @p also make of the document, in one transaction, if that is sound. Rules follow what is renamed;
    /// fails with Conflict if one uses what goes.
    Result<void> change(const Principal &caller, const Edit &edit, const Edit &also = {}, IfDamaged ifDamaged = IfDamaged::Fail);

    [[nodiscard]] Result<NotificationDocument> document(OrgId orgId) { return m_store.document(orgId); }
    /// Those that have saved something.
    [[nodiscard]] Result<std::vector<OrgId>> organisations() { return m_store.organisations(); }
    [[nodiscard]] Result<Behaviour> behaviour() { return m_store.behaviour(); }

    /// Adds an integration to the contact point of that name, which is made if there is none. Answers its uid.
    Result<QString> addIntegration(const Principal &caller, const QString &pointName, IntegrationDraft draft, ChangedBy way,
                                   const Edit &also = {});
    /// Replaces the integration of the draft's uid, which moves if its contact point has another name. NotFound if there is none.
    Result<void> replaceIntegration(const Principal &caller, const QString &pointName, IntegrationDraft draft, ChangedBy way,
                                    const Edit &also = {});
    /// Either of both, by the draft's uid.
    Result<void> putIntegration(const Principal &caller, const QString &pointName, const IntegrationDraft &draft, ChangedBy way);
    /// Succeeds also if there is none; with the last integration its contact point goes. Fails with Conflict if a policy uses that.
    Result<void> removeIntegration(const Principal &caller, const QString &uid, ChangedBy way, const Edit &also = {});

    Result<void> setPolicies(const Principal &caller, const NotificationPolicy &policies, ChangedBy way);
    /// Back to the default, whose contact point is made if it is gone.
    Result<void> resetPolicies(const Principal &caller, ChangedBy way);

    enum class Presence { New, Known, Either };
    /// Fails with NotFound or InvalidInput if the timing's @p presence is another one.
    Result<void> setMuteTiming(const Principal &caller, const MuteTiming &timing, Presence presence, ChangedBy way);
    /// Succeeds also if there is none. Fails with Conflict if a policy uses it.
    Result<void> removeMuteTiming(const Principal &caller, const QString &name, ChangedBy way);

    Result<void> setTemplate(const Principal &caller, const MessageTemplate &text, ChangedBy way);
    Result<void> removeTemplate(const Principal &caller, const QString &name, ChangedBy way);

    /// Everything at once, as an Alertmanager's configuration has it: what @p wanted lacks goes. @p drafts are its integrations, by
    /// contact point. Fails with Conflict if the document has another version than @p knownVersion.
    Result<void> replaceAll(const Principal &caller, const NotificationDocument &wanted,
                            std::vector<std::pair<QString, std::vector<IntegrationDraft>>> drafts, std::optional<qint64> knownVersion = {});
    /// Stores an @p earlier version as the next one, as people would.
    Result<void> goBackTo(const Principal &caller, const NotificationDocument &earlier);
    Result<void> resetAll(const Principal &caller);
    /// What files provided once and is not in @p provided is people's from now on.
    Result<void> release(const Principal &caller, const NotificationMarks &provided);

private:
    /// A change that also works if the stored document cannot be read.
    Result<void> overwrite(const Principal &caller, const Edit &edit) { return change(caller, edit, {}, IfDamaged::Salvage); }

    NotificationConfigStore &m_store;
    const NotificationsFollower m_follow;
};

} // namespace mdash
