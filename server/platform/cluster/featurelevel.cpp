#include "platform/cluster/featurelevel.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/cluster/nodemembership.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<QStringList> nodesBelow(Database &database, FeatureLevel level)
{
    QStringList names;
    TRY(database.forEach(u"SELECT name, detail FROM cluster_node WHERE state <> 'gone' AND heartbeat_at >= DBNOW - ? ORDER BY name"_s,
                         {static_cast<qint64>(NodeMembership::goneAfter.count())}, [&](const Row &row) {
                             const auto detail = JsonDocument::parse(row.utf8(1));
                             if (detail && detail->root().size() > 0 &&
                                 detail->root()[featureLevelField].integer() < static_cast<int>(level))
                                 names.append(row.text(0));
                         }));
    return names;
}

} // namespace mdash
