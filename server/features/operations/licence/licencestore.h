#pragma once

#include "api/licence.h"
#include "features/operations/licence/licence.h"
#include "platform/storage/database.h"

namespace mdash {

/// Published when a licence is installed or removed.
inline const QString licenceTopic = QStringLiteral("licence");

/// The single row of the table licence, which applies to the whole cluster.
struct StoredLicence
{
    qint64 version = 0; // incremented on each change
    QString token; // empty: no licence
    qint64 issuedAt = 0; // of the token, s
    qint64 newestIssuedAt = 0; // of all licences ever installed, s
    qint64 latestTime = 0; // latest time seen on the database's clock, ms
    qint64 installedAt = 0; // ms
    QString installedBy; // a user, or a node and its setting
    qint64 now = 0; // database time, ms
    QString nextToken; // installed before its first day; empty: none
    QString nextInstalledBy;
    qint64 nextIssuedAt = 0; // of all licences ever installed in advance, s
};

class LicenceStore
{
public:
    explicit LicenceStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<StoredLicence> find();

    struct Given
    {
        QString token;
        Licence licence;
        QString by;
    };
    /// Installs a licence for a user. Does nothing and returns false if the current licence was issued later.
    Result<bool> install(const Given &given);
    /// Installs a licence from a node's settings. Does nothing and returns false unless it is newer than all earlier licences.
    Result<bool> installIfNewer(const Given &given);
    /// Stores a licence that is not valid yet as the next one.
    Result<void> schedule(const Given &given);
    /// Makes @p next the current licence. Does nothing and returns false if anything has changed since @p version.
    Result<bool> activate(const Given &next, qint64 version);
    /// Removes the current and the next licence. Returns false if there is neither.
    Result<bool> remove(const Licence &installed, const QString &by);
    /// Records the current time, to detect a clock that is set back.
    Result<void> recordTime();

    /// When a node first used @p licence under a different host, in ms. 0 if never.
    [[nodiscard]] Result<qint64> renamedAt(const Licence &licence);
    /// Records @p at as the rename time unless one exists, and returns the stored time. @p moved is the licence as it applies at the new
    /// URL.
    Result<qint64> recordRename(const Licence &moved, qint64 at);
    [[nodiscard]] Result<LicenceHistory> history();

private:
    Result<bool> replace(const Given &given, const QString &condition, qint64 operand);
    Result<void> record(const QString &action, const Licence &licence, const QString &by);

    Database &m_database;
};

} // namespace mdash
