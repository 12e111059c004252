#include "features/alerting/delivery/incidentkeys.h"

#include "base/json.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

bool hasIncidents(std::string_view type)
{
    return type == "pagerduty" || type == "opsgenie" || type == "victorops";
}

Result<std::string> incidentKeyOf(Database &database, const std::string &groupId, const Integration &integration,
                                  const std::string &alertmanagerKey)
{
    const std::string theirs = sha256Hex(alertmanagerKey).toStdString();
    const std::string fresh = integration.isShadowed || integration.origin == IntegrationOrigin::Imported ? theirs : groupId;
    const auto keyAfter = [&](const Row &last) {
        const QString state = last.text(1);
        const bool isShadowed = state == "withheld"_L1;
        if (last.text(0) == "resolved"_L1 && (isShadowed || state == "sent"_L1))
            return fresh;
        const auto payload = JsonDocument::parse(last.utf8(2));
        const std::string key(payload ? payload->root()["incidentKey"].string() : "");
        return !key.empty() ? key : isShadowed ? theirs : groupId;
    };
    return database
        .selectOne(u"SELECT kind, state, payload FROM alert_outbox WHERE group_id = ? AND integration_uid = ? ORDER BY seq DESC LIMIT 1"_s,
                   {SqlValue::text(groupId), integration.uid}, keyAfter)
        .map([&](const std::optional<std::string> &key) { return key.value_or(fresh); });
}

} // namespace mdash
