#pragma once

#include <QUrl>

namespace mdash::console {

inline const QString alertmanagerPath = QStringLiteral("/api/alertmanager/grafana/api/v2");
inline const QString alertRoutingPath = QStringLiteral("/api/alertmanager/grafana/config/api/v1");
inline const QString ruleStatesPath = QStringLiteral("/api/prometheus/grafana/api/v1/rules");

/// Lists the firing alerts that are silenced, inhibited or muted.
inline const QString quietAlertsPath = alertmanagerPath + QStringLiteral("/alerts?active=false&includeMuted=true&details=true");

[[nodiscard]] inline QString inAlertingPath(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

[[nodiscard]] inline QString alertRulePath(const QString &uid)
{
    return QStringLiteral("/api/alerting/rules/") + inAlertingPath(uid);
}

} // namespace mdash::console
