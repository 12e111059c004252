#pragma once

#include "base/json.h"
#include "platform/storage/database.h"

// What only a node-by-node upgrade from 0.5.0 and its rollback need. The release after 0.6.0 deletes it.
namespace mdash {

/// For the heartbeat. Without it, 0.5.0 takes a node for an older one, and stops 14 contact point types and eight data source types.
void reportFeatureLevel(JsonWriter &heartbeat);

/// The live nodes of 0.3.0 and 0.4.0, which have the same schema release as 0.5.0 but cannot run beside this release.
[[nodiscard]] Result<QStringList> nodesBeforePreviousRelease(Database &database, const QString &exceptId);

/// True until the upgrade can no longer be rolled back.
[[nodiscard]] Result<bool> previousReleaseMayRun(Database &database);

/// How 0.5.0 hashes the provisioning files. With another hash, the releases would apply the files in turns.
struct FormerFilesHash
{
    QString hash;
    QByteArray suffix; // of the fingerprint, in provisioning_state

    /// @p contentOf gives the file with the label at that index, with its references expanded if it is not a dashboard.
    [[nodiscard]] static FormerFilesHash of(const QStringList &labels, const std::function<QByteArray(qsizetype)> &contentOf);
};

/// Adds the hidden switches that make 0.5.0 treat a stored integration as this release does. While 0.5.0 can write, notificationmigration.h
/// also converts each document as it is read.
void writeSwitchesOfIntegration(JsonWriter &integration, bool usesAlertmanagerIncidentKey);

/// For a new local copy. After a rollback during an outage, 0.5.0 reads its switches there, but only from a table that is marked as copied.
[[nodiscard]] Result<void> markSwitchesAsCopied(Database &copy);

} // namespace mdash
