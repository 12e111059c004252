#include "features/alerting/evaluation/handover.h"

#include "base/try.h"
#include "features/alerting/states/fieldstream.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables handoverTables{{u"cluster_handover"_s, Copied::Empty}};
constexpr qint64 handoverLifetimeMs = Millis(std::chrono::days(1)).count();

template<>
struct FieldsOf<AlertTransition>
{
    static void visit(auto &one, auto &stream) { stream.all(one.labelsHash, one.from, one.to, one.reason, one.value, one.tick); }
};

template<>
struct FieldsOf<AlertWitness>
{
    static void visit(auto &witness, auto &stream) { stream.all(witness.server, witness.isTrue); }
};

template<>
struct FieldsOf<TransitionBacklog::Entry>
{
    static void visit(auto &entry, auto &stream)
    {
        auto &alert = entry.instance;
        stream.all(entry.transitions, alert.orgId.value, alert.ruleUid, alert.labelsHash, alert.labels, alert.annotations, alert.state,
                   alert.reason, alert.value, alert.startsAt, alert.since, alert.resolvedAt, alert.witnesses);
    }
};

template<>
struct FieldsOf<Handover>
{
    static constexpr int format = 1;
    static void visit(auto &handover, auto &stream)
    {
        stream.all(handover.stateVersion, handover.ruleVersion, handover.tick, handover.entries);
    }
};

Result<void> storeHandover(Database &database, OrgId orgId, const QString &ruleUid, const Handover &handover)
{
    return database.transact([&](Transaction &) -> Result<void> {
        TRY(database.execute(u"DELETE FROM cluster_handover WHERE tick < SCANNOW - ?"_s, {handoverLifetimeMs}));
        const ColumnValues row{{"org_id", orgId}, {"rule_uid", ruleUid}, {"tick", handover.tick}, {"alerts", bytesOfFields(handover)}};
        return writeRows(database, u"cluster_handover"_s, {.keyColumns = 2, .updatesExisting = true}, {row});
    });
}

Result<std::map<QString, Handover>> findHandovers(Database &database, OrgId orgId)
{
    std::map<QString, Handover> all;
    TRY(database.forEach(u"SELECT rule_uid, alerts FROM cluster_handover WHERE org_id = ? AND tick >= SCANNOW - ?"_s,
                         {orgId, handoverLifetimeMs}, [&](const Row &row) {
                             if (auto handover = fieldsFromBytes<Handover>(row.bytes(1)))
                                 all.emplace(row.text(0), *std::move(handover));
                         }));
    return all;
}

} // namespace mdash
