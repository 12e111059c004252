#pragma once

#include "features/alerting/outbox/flush.h"
#include "platform/storage/database.h"

namespace mdash {

/// Rows of alert_told with the messages that they name. Call in transactions that have locked the groups.
class ToldStore
{
public:
    explicit ToldStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::vector<ToldIntegration>> of(const std::string &groupId);
    /// @p nkey is that of the message that follows; empty if @p told is what the integration holds now.
    Result<void> write(const std::string &groupId, const QString &integrationUid, qint64 seq, const ToldSet &told, qint64 toldAt,
                       const std::string &nkey);

    /// Instances that new policies put into another group take along what integrations know of them, so that nobody is told anew.
    /// Those that are told of them by yet another group are @p leftOut.
    Result<void> move(const std::string &from, const std::string &to, const std::vector<quint64> &instances,
                      const QStringList &leftOut = {});

private:
    Database &m_database;
};

} // namespace mdash
