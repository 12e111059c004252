#pragma once

#include "features/alerting/routing/notificationdocument.h"

namespace mdash {

/// An element of `inhibit_rules` in NotificationDocument::otherSettings.
struct StoredInhibitRule
{
    QString name; // derived from the content unless one is stored
    QString provenance;
    InhibitRule rule;
    std::string json;
};

[[nodiscard]] std::vector<StoredInhibitRule> storedInhibitRules(const NotificationDocument &document);
/// Replaces or adds the rule @p name. An empty @p json removes it.
void setInhibitRule(NotificationDocument &document, const QString &name, std::string json);
/// In Alertmanager's format.
[[nodiscard]] std::string inhibitRuleJson(const InhibitRule &rule);

} // namespace mdash
