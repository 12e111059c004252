#include "features/alerting/delivery/incidentkeys.h"

#include "base/json.h"
#include "features/alerting/routing/integrationsettings.h"
#include "platform/crypto/digest.h"
#include "platform/storage/batchwrite.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<IncidentKeys::OpenIncidents> IncidentKeys::readOpen(const QString &integrationUid)
{
    OpenIncidents open;
    TRY(selectByKeys(
        m_database,
        u"SELECT o.kind, o.state, o.payload, o.group_id FROM (SELECT group_id, integration_uid, MAX(seq) AS seq FROM alert_outbox"
        " WHERE integration_uid = ? AND group_id IN %1 GROUP BY group_id, integration_uid) l"
        " JOIN alert_outbox o ON o.group_id = l.group_id AND o.integration_uid = l.integration_uid AND o.seq = l.seq"_s,
        {integrationUid}, m_groupIds, [&](const Row &last) {
            const bool isShadowed = last.text(1) == "withheld"_L1;
            if (last.text(0) == "resolved"_L1 && (isShadowed || last.text(1) == "sent"_L1))
                return;
            const auto payload = JsonDocument::parse(last.utf8(2));
            open[last.utf8(3)] = {std::string(payload ? payload->root()["incidentKey"].string() : ""), isShadowed};
        }));
    return open;
}

Result<std::string> IncidentKeys::of(const std::string &groupId, const Integration &integration, const std::string &alertmanagerKey)
{
    if (!m_open.contains(integration.uid))
        m_open[integration.uid] = TRY(readOpen(integration.uid));
    const std::string theirs = sha256Hex(alertmanagerKey).toStdString();
    const OpenIncidents &open = m_open[integration.uid];
    const auto incident = open.find(groupId);
    if (incident != open.end() && !incident->second.key.empty())
        return incident->second.key;
    const IntegrationSettings settings(integration);
    if (incident == open.end())
        return integration.isShadowed || settings.usesAlertmanagerIncidentKey() ? theirs : groupId;
    // Its notification stored no key, so it was opened with the type's default.
    return incident->second.isShadowed || !settings.type().option(incidentKeySetting) ? theirs : groupId;
}

} // namespace mdash
