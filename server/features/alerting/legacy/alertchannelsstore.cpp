#include "features/alerting/legacy/alertchannelsstore.h"

#include "base/try.h"
#include "platform/crypto/digest.h"
#include "platform/storage/columns.h"
#include "platform/storage/tabledeclaration.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables alertChannelTables{{u"alert_channel"_s, Copied::ReadOnly, AlertingUse::Definitions}};

namespace {

constexpr qint64 firstDerivedChannelId = 1'000'000'000;

/// Below 2^53, so that every JSON client represents it exactly.
qint64 derivedChannelId(const QString &uid)
{
    return firstDerivedChannelId + sha256Hex(uid.toUtf8()).left(12).toLongLong(nullptr, 16);
}

} // namespace

Result<std::vector<AlertChannel>> AlertChannelsStore::of(OrgId orgId, const NotificationDocument &document)
{
    std::map<QString, AlertChannel> rows;
    static constexpr Columns columns({"uid", "channel_no", "is_default", "reminder_ms", "created_at", "updated_at"});
    TRY(m_database.forEach(columns.select(u"FROM alert_channel WHERE org_id = ?"_s), {orgId}, [&](const Row &row) {
        rows[row.text(columns["uid"])] = {.id = row.integer(columns["channel_no"]),
                                          .isDefault = row.truth(columns["is_default"]),
                                          .reminder = Millis(row.integer(columns["reminder_ms"])),
                                          .createdAt = fromEpochMillis(row.integer(columns["created_at"])),
                                          .updatedAt = fromEpochMillis(row.integer(columns["updated_at"]))};
    }));
    const StoredIntegration builtIn = defaultNotifications().contactPoints.at(0).integrations.at(0);
    std::vector<AlertChannel> channels;
    for (const StoredContactPoint &point : document.contactPoints) {
        for (const StoredIntegration &each : point.integrations) {
            if (each == builtIn && !rows.contains(each.uid))
                continue;
            AlertChannel &channel = channels.emplace_back(rows[each.uid]);
            channel.id = channel.id != 0 ? channel.id : derivedChannelId(each.uid);
            channel.name = point.name;
            channel.integration = each;
        }
    }
    std::ranges::sort(channels, {}, &AlertChannel::id);
    return channels;
}

Result<void> AlertChannelsStore::put(OrgId orgId, const AlertChannel &channel)
{
    SqlValues values{channel.isDefault, static_cast<qint64>(channel.reminder.count()), orgId, channel.integration.uid};
    const auto found = TRY(m_database.execute(
        u"UPDATE alert_channel SET is_default = ?, reminder_ms = ?, updated_at = DBNOW WHERE org_id = ? AND uid = ?"_s, values));
    if (found > 0)
        return {};
    const auto last = TRY(m_database.selectOne(u"SELECT MAX(channel_no) FROM alert_channel WHERE org_id = ? AND channel_no < ?"_s,
                                               {orgId, firstDerivedChannelId}, [](const Row &row) { return row.integer(0); }));
    values.emplace_back(channel.id != 0 ? channel.id : last.value_or(0) + 1);
    TRY(m_database.execute(u"INSERT INTO alert_channel (is_default, reminder_ms, org_id, uid, channel_no, created_at, updated_at)"
                           " VALUES (?, ?, ?, ?, ?, DBNOW, DBNOW)"_s,
                           values));
    return {};
}

} // namespace mdash
