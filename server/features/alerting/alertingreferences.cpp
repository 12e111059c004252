#include "base/epochtime.h"
#include "base/timestamp.h"
#include "base/try.h"
#include "features/alerting/alertingfeature.h"
#include "features/alerting/integrationtypes/integrationtypes.h"
#include "features/identity/references/references.h"
#include "platform/net/mailmessage.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

const QString folderRulesSql = u"SELECT f.id AS target, r.title FROM alert_rule r"
                               " JOIN folder f ON f.org_id = r.org_id AND f.uid = r.folder_uid WHERE r.org_id = ?"_s;

bool readsFolder(const std::vector<LabelMatcher> &matchers)
{
    return std::ranges::count(matchers, "grafana_folder", &LabelMatcher::label) > 0;
}

void addPoliciesOnFolder(QStringList &receivers, const NotificationPolicy &policy, QString receiver)
{
    receiver = policy.receiver.isEmpty() ? receiver : policy.receiver;
    if (readsFolder(policy.matchers) && !receivers.contains(receiver))
        receivers.append(receiver);
    for (const NotificationPolicy &child : policy.routes)
        addPoliciesOnFolder(receivers, child, receiver);
}

/// The path of a rule's folder is a label of its alerts.
Result<UserTextList> moveEffectsOnAlerts(AlertingWorker &alerting, Database &database, const Principal &caller,
                                         const ReferenceTargets &moved)
{
    qint64 rules = 0;
    TRY(ReferencesStore(database).forEachReferring(folderRulesSql, moved, Referent::Folder, [&](const Row &) { ++rules; }));
    if (rules == 0)
        return UserTextList();
    UserTextList effects{
        userText("references.movedRules",
                 u"Alert rules whose label grafana_folder can change: %1. Their firing alerts then resolve and fire again."_s, rules)};
    const NotificationDocument document = TRY(alerting.notifications.document(moved.orgId));
    QStringList receivers;
    addPoliciesOnFolder(receivers, document.policies, {});
    if (!receivers.isEmpty())
        effects.append(userText("references.movedPolicies",
                                u"Policies match that label, so these contact points can gain or lose alerts: %1."_s,
                                caller.role >= OrgRole::Editor ? receivers.join(u", "_s) : u"…"_s));
    const TimePoint now = TRY(alerting.silencesStore.now());
    const auto silences = TRY(alerting.silencesStore.list(moved.orgId, now));
    if (const auto count = std::ranges::count_if(silences, readsFolder, &Silence::matchers); count > 0)
        effects.append(userText("references.movedSilences", u"Silences that match that label: %1."_s, static_cast<qint64>(count)));
    if (document.otherSettings.find("grafana_folder") != std::string::npos)
        effects.append(userText("references.movedInhibitions", u"An inhibition rule uses that label."_s));
    return effects;
}

void declareRuleDependants(References &references)
{
    const DependantKind rules{u"rules"_s, userText("references.rules", u"Alert rules"_s)};
    references.addDependants(rules, Referent::Organisation, u"SELECT org_id AS target, title FROM alert_rule"_s);
    references.addDependants(rules, Referent::Dashboard,
                             u"SELECT d.id AS target, r.title FROM alert_rule r"
                             " JOIN dashboard d ON d.org_id = r.org_id AND d.uid = r.dashboard_uid WHERE r.org_id = ?"_s);
    references.addDependants({u"folderRules"_s, userText("references.folderRules", u"Alert rules in the folder"_s)}, Referent::Folder,
                             folderRulesSql);
    references.addDependants(
        {u"firingRules"_s, userText("references.firingRules", u"Firing rules, whose alerts will be resolved"_s)}, Referent::Folder,
        folderRulesSql + u" AND EXISTS (SELECT 1 FROM alert_instance i WHERE i.org_id = r.org_id AND i.rule_uid = r.uid"
                         " AND i.state NOT IN ('Normal', 'Pending'))"_s);
    references.addDependants(
        {u"recordingRules"_s, userText("references.recordingRules", u"Recording rules that write to it"_s)}, Referent::DataSource,
        jsonMentionsOfSource(
            references.database(),
            u"SELECT '', title, definition FROM alert_rule WHERE org_id = ? AND definition LIKE '%target_datasource_uid%'"_s,
            u"target_datasource_uid"_s));
}

Result<OwnedKind::Items> silenceItemsOf(SilencesStore &store, const Leaver &user)
{
    const auto silences = TRY(store.possiblyCreatedBy(user.orgId, user.userId));
    OwnedKind::Items items;
    for (const auto &[silence, creator] : silences) {
        OffboardingItem item{.id = silence.id,
                             .name = silence.comment.isEmpty() ? silence.id : silence.comment,
                             .detail = userText("offboarding.silence", u"Ends at %1. Stated author: %2"_s,
                                                formatTimestamp(epochMillisOf(silence.endsAt)), silence.createdBy)};
        if (creator.isSet() && creator != user.userId) {
            explainUnknownCreator(item, userText("offboarding.creatorNoPerson", u"Its creator was deleted, or is a service account."_s));
        } else if (!creator.isSet()) {
            markCreatorUnknown(item, creator);
            item.isCreatorUnknown = !isAddressOf(user, silence.createdBy);
        }
        items.push_back(std::move(item));
    }
    return items;
}

QString mailAddressListOf(const StoredIntegration &integration)
{
    const auto settings = JsonDocument::parse(integration.settings);
    return integrationTypeOf(integration.type).isMail() && settings ? settings->root()["addresses"].text() : QString();
}

std::optional<OffboardingItem> contactPointItemOf(const QString &name, const StoredIntegration &integration, const Leaver &user)
{
    static const QRegularExpression templateSyntax(uR"([{}"`()])"_s);
    QString list = mailAddressListOf(integration);
    const bool isTemplate = list.contains("{{"_L1);
    const QStringList addresses = addressesInList(isTemplate ? list.replace(templateSyntax, u","_s) : list);
    const auto own = std::ranges::count_if(addresses, std::bind_front(isAddressOf, user));
    if (own == 0)
        return std::nullopt;
    OffboardingItem item{.id = integration.uid, .name = name};
    if (const auto editable = checkProvenance(integration.provenance, ChangedBy::User, name); !editable)
        item.detail = editable.error().detail;
    else if (isTemplate)
        item.detail = userText("offboarding.templatedAddresses", u"Its addresses are a template. Edit the contact point."_s);
    item.canTransfer = item.detail.isEmpty();
    if (item.canTransfer && own == addresses.size())
        item.detail = userText("offboarding.onlyAddress", u"This is its only address. Transfer it, so that alerts still reach someone."_s);
    item.canRevoke = item.detail.isEmpty();
    return item;
}

Result<OwnedKind::Items> contactPointItemsOf(NotificationsService &notifications, const Leaver &user)
{
    const NotificationDocument document = TRY(notifications.document(user.orgId));
    OwnedKind::Items items;
    for (const StoredContactPoint &point : document.contactPoints) {
        for (const StoredIntegration &integration : point.integrations) {
            if (auto item = contactPointItemOf(point.name, integration, user))
                items.push_back(*std::move(item));
        }
    }
    return items;
}

Result<void> changeMailAddresses(const OffboardingChange &change, NotificationDocument &document)
{
    const auto [point, integration] = document.integration(change.id);
    // Checked again in the transaction, so that two revocations cannot remove the last two addresses.
    TRY(change.check(integration ? contactPointItemOf(point->name, *integration, change.leaver) : std::nullopt));
    const QStringList addresses = TRY(change.appliedTo(addressesInList(mailAddressListOf(*integration))));
    std::string quoted;
    JsonWriter(quoted).value(addresses.join(u';'));
    integration->settings = withMembersOfObject(integration->settings, {{"addresses", quoted}});
    return {};
}

} // namespace

void AlertingWorker::declareReferences(References &references)
{
    references.addColumns(References::Handling::Reported, {"alert_rule.folder_uid", "alert_rule.dashboard_uid", "alert_rule.definition",
                                                           "alert_silence.created_by", "alert_silence.creator_id", "alert_config.config"});
    references.addColumns(References::Handling::Internal, {"dashboard_alert.dashboard_id", "dashboard_alert_search.dashboard_id",
                                                           "alert_source_reach.source_uid", "trash_rule.object_id"});
    references.addColumns(References::Handling::History,
                          {"alert_rule.updated_by", "alert_config.updated_by", "alert_outbox.decided_by", "alert_outbox.dismissed_by",
                           "alert_rule_version.folder_uid", "alert_rule_version.dashboard_uid", "alert_rule_version.updated_by",
                           "alert_rule_version.deleted_by"});
    declareRuleDependants(references);
    references.addMoveEffects(std::bind_front(moveEffectsOnAlerts, std::ref(*this), std::ref(references.database())));
    references.addOwned({u"silences"_s, "silence", userText("references.silences", u"Silences"_s),
                         userText("offboarding.revokeSilence", u"The silence expires, so its alerts notify again."_s),
                         std::bind_front(silenceItemsOf, std::ref(silencesStore)), [this](const OffboardingChange &change) {
                             return change.successor
                                        ? silencesStore.setCreator(change.id, change.successor->userId, change.successor->login)
                                        : silences.expire(change.caller, change.id);
                         }});
    references.addOwned({u"contactPoints"_s, "contact-point",
                         userText("references.contactPoints", u"Contact points that e-mail the user"_s),
                         userText("offboarding.revokeAddress", u"The address is removed."_s),
                         std::bind_front(contactPointItemsOf, std::ref(notifications)), [this](const OffboardingChange &change) {
                             return notifications.change(change.caller, std::bind_front(changeMailAddresses, change));
                         }});
}

} // namespace mdash
