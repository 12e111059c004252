#include "features/alerting/legacy/alertchannelsservice.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::vector<AlertChannel>> AlertChannelsService::list(OrgId orgId)
{
    return m_notifications.document(orgId).and_then([&](const NotificationDocument &document) { return m_store.of(orgId, document); });
}

Result<AlertChannel> AlertChannelsService::find(OrgId orgId, const QString &uid, qint64 id)
{
    const auto channels = TRY(list(orgId));
    for (const AlertChannel &each : channels) {
        if (each.id == id || each.integration.uid == uid)
            return each;
    }
    return fail(ErrorCode::NotFound, userText("legacyAlerts.channelNotFound", u"Alert notification not found"_s),
                u"alerting.channelNotFound"_s);
}

Result<void> AlertChannelsService::record(const Principal &caller, const AlertChannel &channel, const NotificationDocument &document)
{
    TRY(m_store.put(caller.orgId, channel));
    return m_rules.reroute(caller.orgId, document, caller.login);
}

Result<AlertChannel> AlertChannelsService::save(const Principal &caller, ChannelDraft draft, const AlertChannel *previous)
{
    QString &uid = draft.integration.integration.uid;
    if (uid.isEmpty())
        uid = previous ? previous->integration.uid : randomUid();
    if (previous && uid != previous->integration.uid)
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"uid"_s, userText("legacyAlerts.channelUidChanged",
                                                 uR"(expected "%1", which dashboards use to refer to the channel, got "%2")"_s,
                                                 previous->integration.uid, uid)));
    const AlertChannel channel{
        .id = previous ? previous->id : 0, .isDefault = draft.isDefault, .reminder = draft.reminder, .integration = {.uid = uid}};
    const auto also = [&](NotificationDocument &document) -> Result<void> {
        const StoredContactPoint *point = document.contactPoint(draft.name);
        if (point && point->integrations.size() > 1 && (!previous || previous->name != draft.name))
            return fail(
                ErrorCode::Conflict,
                userText("legacyAlerts.channelExists", u"an alert notification or contact point \"%1\" already exists"_s, draft.name),
                u"alerting.nameTaken"_s);
        return record(caller, channel, document);
    };
    TRY(previous
            ? m_notifications.replaceIntegration(caller, draft.name, draft.integration, ChangedBy::User, also)
            : m_notifications.addIntegration(caller, draft.name, draft.integration, ChangedBy::User, also).map([](const QString &) {}));
    return find(caller.orgId, uid);
}

Result<void> AlertChannelsService::remove(const Principal &caller, const AlertChannel &channel)
{
    return m_notifications.removeIntegration(caller, channel.integration.uid, ChangedBy::User, [&](const NotificationDocument &document) {
        return record(caller, {.id = channel.id, .integration = channel.integration}, document);
    });
}

} // namespace mdash
