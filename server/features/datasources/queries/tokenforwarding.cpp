#include "features/datasources/queries/tokenforwarding.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr SessionId sessionWithoutTokens{-1};

tl::unexpected<Error> noTokenToForward(const DataSourceSettings &source)
{
    return fail(ErrorCode::Forbidden,
                userText("query.oauthRequired", u"The data source \"%1\" needs your OAuth token: sign in with OAuth"_s, source.name),
                u"query.oauthRequired"_s);
}

class TokenForwardingBackend final : public DataSourceBackend
{
public:
    TokenForwardingBackend(std::shared_ptr<DataSourceBackend> inner, TokenForwarding forwarding)
        : m_inner(std::move(inner)), m_forwarding(std::move(forwarding))
    {}

    QFuture<QueryResults> query(const DataSourceSettings &source, std::vector<DataQuery> queries) override
    {
        if (source.session == SessionId{}) // saves the copies below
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

SessionId forwardedSessionOf(const Principal &caller)
{
    if (caller.sessionId == scheduledSession)
        return {};
    const bool isPerson = caller.isUser() || caller.kind == Principal::Kind::Anonymous;
    return isPerson && !caller.sessionId.isSet() ? sessionWithoutTokens : caller.sessionId;
}

DataSourceRegistry::Settings forSession(DataSourceRegistry::Settings source, SessionId session)
{
    if (!source->forwardsOAuth || session == SessionId{})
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
    if (source.session == sessionWithoutTokens) {
        next(noTokenToForward(source));
        return;
    }
    whenFinished(m_tokens(source.session), [source, next = std::move(next), executor = m_executor](const Result<ForwardedTokens> &tokens) {
        const auto withTokens = [&](const ForwardedTokens &found) -> Result<DataSourceSettings> {
            if (found.accessToken.isEmpty())
                return noTokenToForward(source);
            DataSourceSettings own = source;
            own.accessToken = found.accessToken;
            own.idToken = found.idToken;
            return own;
        };
        executor([next, own = tokens.and_then(withTokens)] { next(own); });
    });
}

} // namespace mdash
