#include "features/datasources/queries/alertmanager/alertmanagerbackend.h"

#include "features/datasources/queries/alertmanager/alertmanagerapi.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> alertmanagerHasNoQueries()
{
    return fail(
        ErrorCode::NotImplemented,
        userText("alertmanager.noQueries", u"Data sources of type \"alertmanager\" cannot be queried: select them on the alerting pages"_s),
        u"query.unsupportedType"_s);
}

} // namespace

QFuture<QueryResults> AlertmanagerBackend::query(const DataSourceSettings &, std::vector<DataQuery> queries)
{
    QueryResults results;
    for (const DataQuery &each : queries)
        results[each.refId].error = alertmanagerHasNoQueries().value();
    return readyFuture(std::move(results));
}

QFuture<Result<UserText>> AlertmanagerBackend::checkHealth(const DataSourceSettings &source)
{
    return ask<UserText>(hurried(alertmanagerApiRequest(source, "status")), [](const EgressResponse &response) {
        return readAlertmanagerStatus(response).map(
            [](const JsonDocument &) { return userText("alertmanager.healthy", u"The Alertmanager is reachable."_s); });
    });
}

QFuture<Result<std::vector<std::string>>> AlertmanagerBackend::variableValues(const DataSourceSettings &, std::string, TimeRange)
{
    return readyFuture(Result<std::vector<std::string>>(alertmanagerHasNoQueries()));
}

} // namespace mdash
