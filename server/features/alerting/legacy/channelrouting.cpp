#include "features/alerting/legacy/channelrouting.h"

#include "api/codec/bodyreader.h"
#include "features/alerting/routing/policyroutes.h"

#include <set>

namespace mdash {

void routeToChannels(AlertRule &rule, const JsonValue &alert, const std::vector<AlertChannel> &channels)
{
    constexpr Millis never = std::chrono::days(3'650);
    const std::string ownLabel = "__panel_alert__"; // distinguishes alerts with the same name and folder
    std::set<QString> uids;
    std::set<qint64> ids;
    for (const JsonValue &each : alert["notifications"].elements()) {
        if (each["uid"].string().empty())
            ids.insert(asText(each["id"]).value_or(QString()).toLongLong());
        else
            uids.insert(each["uid"].text());
    }
    std::map<QString, Millis> reminders; // by contact point
    for (const AlertChannel &channel : channels) {
        if (!channel.isDefault && !uids.contains(channel.integration.uid) && !ids.contains(channel.id))
            continue;
        Millis &reminder = reminders.try_emplace(channel.name, never).first->second;
        if (channel.reminder > Millis(0))
            reminder = std::min(reminder, channel.reminder);
    }
    std::vector<NotificationPolicy> routes;
    routes.reserve(reminders.size());
    for (const auto &[name, reminder] : reminders) {
        routes.push_back({.receiver = name,
                          .groupBy = {ownLabel},
                          .groupWait = Millis(0),
                          .groupInterval = std::chrono::seconds(10),
                          .repeatInterval = reminder});
    }
    rule.labels[ownLabel] = rule.uid.toStdString();
    rule.otherSettings = withMembersOfObject(rule.otherSettings, {{"notification_routes", ownRoutesText(routes)}});
}

} // namespace mdash
