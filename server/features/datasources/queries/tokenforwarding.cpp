#include "features/datasources/queries/tokenforwarding.h"

namespace mdash {
namespace {

class TokenForwardingBackend final : public DataSourceBackend
{
public:
    TokenForwardingBackend(std::shared_ptr<DataSourceBackend> inner, TokenForwarding forwarding)
        : m_inner(std::move(inner)), m_forwarding(std::move(forwarding))
    {}

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override
    {
        if (!source.session.isSet()) // saves the copies below
            return m_inner->query(source, std::move(queries));
        const auto failAll = [queries](const Error &error) {
            QueryResults results;
            for (const DataQuery &each : queries)
                results[each.refId].error = error;
            return results;
        };
        const auto send = [inner = m_inner, queries](const DataSourceSettings &own) { return inner->query(own, queries); };
        return m_forwarding.run(source, send, failAll);
    }

    QFuture<Result<UserText>> checkHealth(const DataSourceSettings &source) override
    {
        return m_forwarding.run(source, [inner = m_inner](const DataSourceSettings &own) { return inner->checkHealth(own); });
    }

    QFuture<Result<std::vector<std::string>>> variableValues(const DataSourceSettings &source, std::string query, TimeRange range) override
    {
        return m_forwarding.run(source, [inner = m_inner, query = std::move(query), range](const DataSourceSettings &own) {
            return inner->variableValues(own, query, range);
        });
    }

private:
    const std::shared_ptr<DataSourceBackend> m_inner;
    const TokenForwarding m_forwarding;
};

} // namespace

DataSourceRegistry::Settings forSession(DataSourceRegistry::Settings source, SessionId session)
{
    if (!source->forwardsOAuth || !session.isSet())
        return source;
    auto own = std::make_shared<DataSourceSettings>(*source);
    own->session = session;
    return own;
}

std::shared_ptr<DataSourceBackend> TokenForwarding::wrap(std::shared_ptr<DataSourceBackend> backend) const
{
    return std::make_shared<TokenForwardingBackend>(std::move(backend), *this);
}

void TokenForwarding::resolve(const DataSourceSettings &source, std::function<void(const Result<DataSourceSettings> &)> next) const
{
    whenFinished(m_tokens(source.session), [source, next = std::move(next), executor = m_executor](const Result<ForwardedTokens> &tokens) {
        const auto withTokens = [&](const ForwardedTokens &found) {
            DataSourceSettings own = source;
            own.accessToken = found.accessToken;
            own.idToken = found.idToken;
            return own;
        };
        executor([next, own = tokens.map(withTokens)] { next(own); });
    });
}

} // namespace mdash
