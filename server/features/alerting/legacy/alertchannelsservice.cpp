#include "features/alerting/legacy/alertchannelsservice.h"

#include "platform/crypto/random.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<std::vector<AlertChannel>> AlertChannelsService::list(OrgId orgId)
{
    return m_notifications.document(orgId).and_then([&](const NotificationDocument &document) { return m_store.of(orgId, document); });
}

Result<AlertChannel> AlertChannelsService::find(OrgId orgId, const QString &uid, qint64 id)
{
    const auto channels = list(orgId);
    if (!channels)
        return tl::unexpected(channels.error());
    for (const AlertChannel &each : *channels) {
        if (each.id == id || each.integration.uid == uid)
            return each;
    }
    return fail(ErrorCode::NotFound, u"Alert notification not found"_s, u"alerting.channelNotFound"_s);
}

Result<void> AlertChannelsService::note(const Principal &caller, const AlertChannel &channel, const NotificationDocument &document)
{
    return m_store.put(caller.orgId, channel).and_then([&] { return m_rules.reroute(caller.orgId, document, caller.login); });
}

Result<AlertChannel> AlertChannelsService::save(const Principal &caller, ChannelDraft draft, const AlertChannel *former)
{
    QString &uid = draft.integration.integration.uid;
    if (uid.isEmpty())
        uid = former ? former->integration.uid : randomUid();
    if (former && uid != former->integration.uid)
        return fail(ErrorCode::InvalidInput,
                    u"uid: expected \"%1\", by which dashboards know the channel, got \"%2\""_s.arg(former->integration.uid, uid));
    const AlertChannel channel{
        .id = former ? former->id : 0, .isDefault = draft.isDefault, .reminder = draft.reminder, .integration = {.uid = uid}};
    const auto also = [&](NotificationDocument &document) -> Result<void> {
        const StoredContactPoint *point = document.contactPoint(draft.name);
        if (point && point->integrations.size() > 1 && (!former || former->name != draft.name))
            return fail(ErrorCode::Conflict, u"an alert notification or contact point \"%1\" exists already"_s.arg(draft.name),
                        u"alerting.nameTaken"_s);
        return note(caller, channel, document);
    };
    const auto done =
        former ? m_notifications.replaceIntegration(caller, draft.name, draft.integration, ChangedBy::People, also)
               : m_notifications.addIntegration(caller, draft.name, draft.integration, ChangedBy::People, also).map([](const QString &) {});
    return done.and_then([&] { return find(caller.orgId, uid); });
}

Result<void> AlertChannelsService::remove(const Principal &caller, const AlertChannel &channel)
{
    return m_notifications.removeIntegration(caller, channel.integration.uid, ChangedBy::People, [&](const NotificationDocument &document) {
        return note(caller, {.id = channel.id, .integration = channel.integration}, document);
    });
}

} // namespace mdash
