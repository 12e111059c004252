#include "runtime/eventbuswarnings.h"

#include "platform/cluster/eventbus.h"
#include "platform/cluster/finding.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

void reportEventBusWarnings(const EventBus &bus, OwnFindings &warnings)
{
    warnings.set(
        {u"listen-unavailable"_s,
         FindingLevel::Yellow,
         {},
         {},
         userText(
             "cluster.listenNotifyUnavailable",
             u"This node receives no LISTEN/NOTIFY messages from PostgreSQL, so it sees changes from other nodes up to a second later."_s),
         userText("cluster.listenNotifyAdvice",
                  u"Connect the nodes to PostgreSQL directly, or through a pooler in session mode instead of transaction mode."_s),
         0},
        bus.isListenSwallowed());
    warnings.set({u"redis-unavailable"_s,
                  FindingLevel::Yellow,
                  u"ha_engine_address"_s,
                  {},
                  userText("cluster.redisUnreachable",
                           u"Redis is unreachable from this node, so it sees changes from other nodes up to a second later."_s),
                  userText("cluster.redisAdvice", u"Start Redis, or correct [live] ha_engine_address. No data is lost in the meantime."_s),
                  0},
                 bus.isRedisAway());
}

} // namespace mdash
