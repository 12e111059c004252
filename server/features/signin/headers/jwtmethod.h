#pragma once

#include "features/signin/accounts/claimreader.h"
#include "features/signin/oauth/providerclient.h"
#include "platform/http/request.h"
#include "platform/work/blockingpool.h"

namespace mdash {

/// Verifies and reads the tokens of `[auth.jwt]`. One per node. Thread-safe.
class JwtMethod
{
public:
    JwtMethod(const MethodSettings &settings, ProviderConnections &connections);
    void stop();

    /// Empty unless the method is enabled and the request has a JWT.
    [[nodiscard]] std::optional<Jwt> tokenOf(const Request &request) const;
    void strip(Request &request) const;

    /// Checks the signature. If keys have to be fetched first, it returns a future: call it again when that has finished.
    [[nodiscard]] Result<std::optional<QFuture<Result<void>>>> verify(const Jwt &token);
    /// Checks the signature without the cached keys.
    [[nodiscard]] QFuture<Result<void>> verifyWithCurrentKeys(const Jwt &token);
    /// Checks the claims of a verified token, and reads its user.
    [[nodiscard]] Result<void> read(const Jwt &token, TimePoint now, ClaimedUser &user) const;

private:
    Result<void> checkExpectedClaims(const Jwt &token) const;
    Result<KeySet> loadKeys();

    const MethodSettings m_settings;
    const bool m_isEnabled = m_settings.boolean("enabled"), m_acceptsUrl = m_settings.boolean("url_login");
    const std::string m_header = m_settings.text("header_name").toLower().toStdString();
    ProviderConnections &m_connections;
    std::mutex m_mutex; // guards the keys and their times
    KeySet m_keys;
    QDeadlineTimer m_keysExpiry{0}, m_nextReload{0};
    BlockingPool m_pool{1, 1'024}; // the first task fetches, and the others find its result
};

} // namespace mdash
