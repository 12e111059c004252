#pragma once

#include "platform/crypto/secretbox.h"
#include "platform/storage/database.h"

namespace mdash {

/// Rows of data_key.
class DataKeysStore final : public DataKeySource
{
public:
    explicit DataKeysStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<std::optional<WrappedDataKey>> currentDataKey(OrgId orgId) override;
    [[nodiscard]] Result<std::optional<WrappedDataKey>> dataKey(DataKeyId id) override;
    Result<void> insertDataKey(OrgId orgId, qint64 generation, const QByteArray &wrapped) override;

    // For a change of the secret key:
    [[nodiscard]] Result<std::vector<WrappedDataKey>> all();
    Result<void> replace(DataKeyId id, const QByteArray &wrapped);
    Result<void> removeAll();

private:
    Database &m_database;
};

} // namespace mdash
