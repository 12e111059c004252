#pragma once

#include "features/alerting/routing/integrationdraft.h"
#include "features/operations/provisioning/filemistakes.h"
#include "features/operations/provisioning/provisionedkind.h"

namespace mdash {

template<class Value>
struct FileEntry
{
    Value value;
    EntryOrigin origin;
};

struct FileIntegration
{
    QString point; // the name of its contact point
    IntegrationDraft draft;
    EntryOrigin origin;
    bool hasOwnUid = true; // otherwise the draft has one that follows from its position
};

/// The notification settings of one organisation, merged from all files.
struct FileNotifications
{
    std::vector<FileIntegration> integrations;
    QStringList contactPoints; // includes those without an integration, which send no notifications
    QStringList sendingContactPoints; // those that list an integration, even an invalid one
    QStringList faultyContactPoints; // those of which a part could not be read
    QStringList unplacedContactPoints; // those whose organisation could not be read
    std::optional<FileEntry<NotificationPolicy>> policies;
    std::vector<FileEntry<NotificationPolicy>> namedTrees;
    bool resetsPolicies = false, hasUnreadPolicies = false, hasUnreadTrees = false, hasUnnamedPolicies = false;
    std::vector<FileEntry<MuteTiming>> muteTimings;
    std::vector<FileEntry<NotificationTemplate>> templates;
    std::optional<std::vector<InhibitRule>> inhibitRules;
    bool hasUnreadInhibitRules = false;
    QStringList deletedIntegrations, deletedMuteTimings, deletedTemplates; // by uid, name, name
    QHash<QString, EntryOrigin> deletionOrigins; // by any of those

    /// Creates missing contact points, even one whose integrations are all invalid, so that policies that refer to it can be applied.
    void putEmptyContactPoints(NotificationDocument &document) const;
};

[[nodiscard]] QStringList notificationSections();
/// Adds what it cannot read to @p unread.
[[nodiscard]] std::map<OrgId, FileNotifications> readFileNotifications(const std::vector<ProvisioningFile> &files, UnreadItems &unread);

/// Logs the warnings about @p draft, which was read from @p yaml. Those that keep it from sending count as faults. A misspelt setting
/// becomes a doubt of @p origin.
void warnAboutFileIntegration(EntryOrigin &origin, const QString &pointName, const IntegrationDraft &draft, const YamlValue &yaml,
                              const ProvisioningRules &rules);

} // namespace mdash
