#pragma once

#include "platform/storage/database.h"

#include <set>

namespace mdash {

/// A row of alert_origin. An origin, "import" or "trial1", "trial2" …, names imported rules, received alerts and the tree that routes them.
struct AlertOrigins
{
    qint64 keptTrial = 0; // number of the last one that ended as real
    qint64 endedTrials = 0;
    QString trialState = QStringLiteral("none"); // running, real
    QString tokenHash;
    qint64 startedAt = 0;
    qint64 postedAt = 0; // when an alert was last received that was not the trial's
    qint64 lastTick = 0, configVersion = 0; // of the last write of received alerts
    qint64 now = 0; // when the row was read

    [[nodiscard]] bool hasTrial() const { return trialState != u"none"; }
    [[nodiscard]] bool isTrialRunning() const { return trialState == u"running"; }
    /// Whether people relied on received alerts when the trial began: then it has only those that come to its own address.
    [[nodiscard]] bool wasReceiving() const;
    /// Of the present or the next one.
    [[nodiscard]] QString ofTrial() const;
    [[nodiscard]] QString ofImports() const { return hasTrial() ? ofTrial() : ofKept(); }
    [[nodiscard]] QString ofPosts() const { return wasReceiving() ? ofKept() : ofImports(); }
    [[nodiscard]] QString ofKept() const;
};

/// Rows of alert_origin and alert_imported.
class AlertOriginStore
{
public:
    explicit AlertOriginStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<AlertOrigins> find(OrgId orgId);
    /// In a transaction, until whose end nobody else has it.
    [[nodiscard]] Result<AlertOrigins> lock(OrgId orgId);
    /// After lock().
    Result<void> write(OrgId orgId, const AlertOrigins &origins);
    [[nodiscard]] Result<std::optional<OrgId>> ownerOfToken(const QString &tokenHash);

    [[nodiscard]] Result<std::set<QString>> marks(OrgId orgId);
    Result<void> addMarks(OrgId orgId, const QStringList &marks);

private:
    Result<std::optional<AlertOrigins>> read(OrgId orgId, const QString &locking);

    Database &m_database;
};

} // namespace mdash
