#pragma once

#include "base/clock.h"
#include "platform/storage/database.h"

namespace mdash {

/// Accesses the table sign_in_attempt: values that may be used only once in the cluster, and the reports of test sign-ins.
class SignInAttemptsStore
{
public:
    explicit SignInAttemptsStore(Database &database) : m_database(database) {}

    /// Returns false if @p key was added before.
    Result<bool> add(const QString &key, Millis lifetime);

    /// Returns the id of a new test.
    Result<QString> addTest(const QString &provider);
    /// Whether @p id is a test of @p provider that has no report yet.
    [[nodiscard]] Result<bool> isOpenTest(const QString &id, const QString &provider);
    /// The report as JSON; empty until there is one. Fails with NotFound.
    [[nodiscard]] Result<std::string> reportOf(const QString &id);
    Result<void> setReport(const QString &id, const std::string &json);

    Result<qint64> removeExpired(qint64 limit);

private:
    Database &m_database;
};

} // namespace mdash
