#include "features/operations/live/livequeries.h"

#include "features/datasources/queries/infinity/chosenrequest.h"
#include "features/datasources/queries/queryjson.h"
#include "features/datasources/queries/tokenforwarding.h"
#include "model/accessdenied.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<QFuture<QueryResults>> LiveQueries::run(const Principal &caller, const JsonValue &body)
{
    const auto mayAsk = m_authorizer.hasAction(caller, "datasources:query");
    if (!mayAsk)
        return tl::unexpected(mayAsk.error());
    if (!*mayAsk)
        return tl::unexpected(accessDenied(u"datasources:query"_s));
    if (hasPostingQuery(body))
        return refusePostingQuery();
    return readQueryRequest(body, m_clock.now()).map([&](std::vector<DataQuery> queries) {
        return m_queries.run(caller.orgId, std::move(queries), forwardedSessionOf(caller));
    });
}

} // namespace mdash
