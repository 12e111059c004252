#pragma once

#include "api/licence.h"
#include "features/licence/licence.h"
#include "platform/storage/database.h"

namespace mdash {

/// Published when a licence is installed or removed.
inline const QString licenceTopic = QStringLiteral("licence");

/// The row of the table licence, which holds for the whole cluster.
struct StoredLicence
{
    qint64 version = 0; // grows with each change
    QString token; // empty: none
    qint64 issuedAt = 0; // of the token, s
    qint64 newestIssuedAt = 0; // of all that were ever given, s
    qint64 latestTime = 0; // that the database's clock has shown, ms
    qint64 installedAt = 0; // ms
    QString installedBy; // a user, or a node and its setting
    qint64 now = 0; // of the database, ms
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
    /// By a person. False, and nothing done, if the one that holds was issued later.
    Result<bool> install(const Given &given);
    /// By a node's settings. False, and nothing done, unless it is newer than all that were ever given.
    Result<bool> offer(const Given &given);
    /// False if there is none.
    Result<bool> remove(const Licence &held, const QString &by);
    /// Notes how late it is, by which a clock that goes back is noticed.
    Result<void> noteTime();

    /// When a node first had @p licence under another host, ms; 0: never.
    [[nodiscard]] Result<qint64> renamedAt(const Licence &licence);
    /// Makes @p at that time unless there is one, and answers the one that holds. @p moved is the licence as it holds at the new address.
    Result<qint64> noteRename(const Licence &moved, qint64 at);
    [[nodiscard]] Result<LicenceHistory> history();

private:
    Result<bool> replace(const Given &given, const QString &condition);
    Result<void> record(const QString &act, const Licence &licence, const QString &by);

    Database &m_database;
};

} // namespace mdash
