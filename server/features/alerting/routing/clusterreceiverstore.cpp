#include "features/alerting/routing/clusterreceiverstore.h"

#include "base/try.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables clusterReceiverTables{
    {.name = u"cluster_receiver"_s, .copied = Copied::ReadOnly, .alerting = AlertingUse::Reads, .unhashed = {u"judged_at"_s}}};

Result<std::optional<ClusterReceiver>> ClusterReceiverStore::find()
{
    return m_database.selectOne(u"SELECT r.org_id, r.receiver, r.provenance, org.name FROM cluster_receiver r"
                                " JOIN org ON org.id = r.org_id WHERE r.receiver <> '' ORDER BY r.org_id"_s,
                                {},
                                [](const Row &row) { return ClusterReceiver{row.id<OrgId>(0), row.text(1), row.text(2), row.text(3)}; });
}

Result<void> ClusterReceiverStore::set(const ClusterReceiver &receiver)
{
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        transaction.publish(u"node"_s, {});
        TRY(m_database.execute(u"UPDATE cluster_receiver SET receiver = '', provenance = ''"_s));
        const ColumnValues row{{"org_id", receiver.orgId}, {"receiver", u""_s}, {"provenance", u""_s}, {"judged_at", 0}};
        TRY(writeRows(m_database, u"cluster_receiver"_s, {.keyColumns = 1}, {row}));
        TRY(m_database.execute(u"UPDATE cluster_receiver SET receiver = ?, provenance = ? WHERE org_id = ?"_s,
                               {receiver.name, receiver.provenance, receiver.orgId}));
        return {};
    });
}

} // namespace mdash
