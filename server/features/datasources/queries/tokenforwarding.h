#pragma once

#include "features/datasources/queries/datasourcequery.h"
#include "features/identity/people/forwardedtokens.h"
#include "model/principal.h"
#include "platform/work/executor.h"

namespace mdash {

/// The session of a principal for whom the server acts on a schedule, such as a report's owner. It uses the stored credentials.
inline constexpr SessionId scheduledSession{-2};

/// The session whose tokens a data source with `oauthPassThru` gets for @p caller. A person without a session gets one that has no tokens,
/// and is refused. Service accounts and API keys get none, and so use the stored credentials.
[[nodiscard]] SessionId forwardedSessionOf(const Principal &caller);

/// Returns a copy of @p source for @p session if it has `oauthPassThru`, and otherwise @p source itself.
[[nodiscard]] DataSourceRegistry::Settings forSession(DataSourceRegistry::Settings source, SessionId session);

/// Adds the session's OAuth tokens to the settings that forSession() returned. Thread-safe.
class TokenForwarding
{
public:
    TokenForwarding(ForwardedTokenSource tokens, Executor executor) : m_tokens(std::move(tokens)), m_executor(std::move(executor)) {}

    /// Returns the result of @p send, which gets the settings with the tokens and returns a future. No thread waits for a refresh.
    /// If the tokens are unavailable, nothing is sent, and @p toResult converts the error.
    template<class Send, class ToResult>
    auto run(const DataSourceSettings &source, Send send, ToResult toResult) const -> decltype(send(source))
    {
        if (source.session == SessionId{})
            return send(source);
        using Out = decltype(send(source).result());
        const auto promise = std::make_shared<QPromise<Out>>();
        promise->start();
        resolve(source, [promise, send = std::move(send), toResult = std::move(toResult)](const Result<DataSourceSettings> &own) mutable {
            whenFinished(own ? send(*own) : readyFuture<Out>(toResult(own.error())), [promise](const QFuture<Out> &done) {
                promise->addResult(takeResultOf(done));
                promise->finish();
            });
        });
        return promise->future();
    }

    /// The same for a future of a Result.
    template<class Send>
    auto run(const DataSourceSettings &source, Send send) const
    {
        return run(source, std::move(send), [](const Error &error) { return tl::unexpected(error); });
    }

    /// Returns a backend that makes each call of @p backend through run().
    [[nodiscard]] std::shared_ptr<DataSourceBackend> wrap(std::shared_ptr<DataSourceBackend> backend) const;

private:
    void resolve(const DataSourceSettings &source, std::function<void(const Result<DataSourceSettings> &)> next) const;

    ForwardedTokenSource m_tokens;
    Executor m_executor;
};

} // namespace mdash
