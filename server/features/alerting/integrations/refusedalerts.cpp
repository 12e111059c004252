#include "features/alerting/integrations/refusedalerts.h"

#include "api/codec/bodyreader.h"
#include "base/try.h"
#include "platform/cluster/nodemembership.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void ForwardingFailures::record(const std::string &url, const RefusedAlerts &batch, bool hasFailed)
{
    const std::lock_guard lock(m_mutex);
    const auto known = m_byTarget.find({batch.orgId, url});
    if (known == m_byTarget.end()) {
        if (hasFailed)
            m_byTarget.emplace(std::pair(batch.orgId, url), batch);
    } else if (RefusedAlerts &refused = known->second; hasFailed) {
        refused.alerts = batch.alerts + (refused.postedAt == batch.postedAt ? refused.alerts : 0);
        refused.postedAt = batch.postedAt;
    } else if (refused.postedAt < batch.postedAt) {
        m_byTarget.erase(known);
    }
}

std::vector<RefusedAlerts> ForwardingFailures::overdue(TimePoint now)
{
    constexpr std::chrono::seconds overdueAfter{30}, forgottenAfter{90};
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_byTarget, [&](const auto &each) { return now - each.second.postedAt > forgottenAfter; });
    m_overdue.clear();
    for (const auto &[target, refused] : m_byTarget) {
        if (now - refused.since >= overdueAfter)
            m_overdue.push_back(refused);
    }
    return m_overdue;
}

void ForwardingFailures::report(JsonWriter &heartbeat)
{
    const std::lock_guard lock(m_mutex);
    if (m_overdue.empty())
        return;
    heartbeat.key("refusedAlerts").beginArray();
    for (const RefusedAlerts &each : m_overdue)
        heartbeat.beginObject()
            .member("orgId", qint64{each.orgId.value})
            .member("alerts", each.alerts)
            .member("since", epochMillisOf(each.since))
            .endObject();
    heartbeat.endArray();
}

Result<std::vector<RefusedAlerts>> findRefusedAlerts(Database &database)
{
    const auto number = [](const JsonValue &value) { return static_cast<qint64>(asNumber(value).value_or(0)); };
    std::vector<RefusedAlerts> all;
    TRY(database.forEach(u"SELECT detail FROM cluster_node WHERE state = 'ready' AND heartbeat_at >= SCANNOW - ? AND detail LIKE ?"_s,
                         {static_cast<qint64>(NodeMembership::goneAfter.count()), u"%\"refusedAlerts\"%"_s}, [&](const Row &row) {
                             const auto detail = JsonDocument::parse(row.utf8(0));
                             for (const JsonValue &each : (detail ? detail->root() : JsonValue())["refusedAlerts"].elements())
                                 all.push_back(
                                     {OrgId{number(each["orgId"])}, number(each["alerts"]), fromEpochMillis(number(each["since"]))});
                         }));
    return all;
}

} // namespace mdash
