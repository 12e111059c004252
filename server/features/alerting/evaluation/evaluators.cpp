#include "features/alerting/evaluation/evaluators.h"

#include "api/codec/bodyreader.h"
#include "base/try.h"
#include "platform/cluster/lossprediction.h"
#include "platform/cluster/nodemembership.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<Evaluators> findEvaluators(Database &database)
{
    Evaluators most = Evaluators::None;
    TRY(database.forEach(u"SELECT detail FROM cluster_node WHERE state = 'ready' AND heartbeat_at >= SCANNOW - ?"_s,
                         {static_cast<qint64>(NodeMembership::goneAfter.count())}, [&](const Row &row) {
                             const auto detail = JsonDocument::parse(row.utf8(0));
                             const JsonValue node = detail ? detail->root() : JsonValue();
                             const bool isOnlyForPanels = asBoolean(node[onlyPanelAlertsField]).value_or(false);
                             if (asBoolean(node[evaluatesField]).value_or(true))
                                 most = std::max(most, isOnlyForPanels ? Evaluators::OnlyForPanels : Evaluators::ForAllRules);
                         }));
    return most;
}

} // namespace mdash
