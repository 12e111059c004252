#pragma once

#include "api/signin.h"
#include "features/signin/claims/jwt.h"
#include "features/signin/settings/methodsettings.h"
#include "platform/net/egress.h"

#include <QDeadlineTimer>

#include <mutex>

namespace mdash {

/// The node's connections to identity providers, and its cache of their discovery documents and keys. Thread-safe.
class ProviderConnections
{
public:
    /// Blocks until the response has arrived.
    [[nodiscard]] Result<EgressResponse> send(EgressRequest request);
    /// Makes all current and future requests fail.
    void cancel() { *m_isCancelled = true; }

    /// The document at @p url, unless it is older than @p maxAge. Otherwise the error of a fetch that failed in the last two seconds.
    [[nodiscard]] std::optional<Result<JsonDocument>> cached(const QString &url, Millis maxAge);
    /// Like cached(), but calls @p fetch if there is no result. Concurrent callers wait for one fetch.
    [[nodiscard]] Result<JsonDocument> document(const QString &url, Millis maxAge, const std::function<Result<JsonDocument>()> &fetch);

private:
    struct Entry
    {
        std::mutex fetching;
        std::optional<JsonDocument> document;
        std::optional<Error> failure; // of the last fetch
        std::chrono::steady_clock::time_point fetchedAt, failedAt;
    };

    const std::shared_ptr<std::atomic<bool>> m_isCancelled = std::make_shared<std::atomic<bool>>(false);
    std::mutex m_mutex; // guards the members below
    std::optional<Egress> m_egress; // created on first use, because it has a thread
    std::map<QString, Entry> m_documents; // never erased; the URLs come from settings
};

/// A provider's URLs, from its settings and its discovery document. Those that it does not have are empty.
struct ProviderEndpoints
{
    QString issuer, authorization, token, api;
    QStringList keys;

    /// The `iss` that @p token must have. Entra ID's issuer for several tenants has a placeholder for the claim `tid`.
    [[nodiscard]] QString issuerFor(const Jwt &token) const;
};

/// The requests of one operation, such as a sign-in, to one provider. They block, so use it only on a BlockingPool.
/// A provider that is down or overloaded gives BadGateway or Timeout. Any other bad response gives Unprocessable.
class ProviderClient
{
public:
    /// All requests must finish before @p deadline.
    ProviderClient(ProviderConnections &connections, const MethodSettings &settings,
                   QDeadlineTimer deadline = QDeadlineTimer(std::chrono::seconds(25)))
        : m_connections(connections), m_settings(settings), m_deadline(deadline)
    {}

    [[nodiscard]] const MethodSettings &settings() const { return m_settings; }
    /// Does not block unless `issuer_url` is set.
    [[nodiscard]] Result<ProviderEndpoints> endpoints();
    /// Adds the TLS settings and the limits.
    [[nodiscard]] Result<EgressResponse> send(EgressRequest request);
    /// A GET request, or a POST request if there is a JSON @p body.
    [[nodiscard]] Result<JsonDocument> fetch(const QString &url, const Secret &bearer = {}, const std::string &body = {});
    /// Like fetch(), but also reads a signed response (OpenID Connect Core 5.3.2).
    [[nodiscard]] Result<JsonDocument> fetchUserInfo(const QString &url, const Secret &bearer);
    /// All pages of a list as one array. Follows `Link: rel="next"` and `X-Next-Page`.
    [[nodiscard]] Result<JsonDocument> fetchList(const QString &url, const Secret &bearer);
    [[nodiscard]] Result<JsonDocument> fetchKeys(const QString &url, Millis maxAge);
    /// Checks the signature. If the cached keys do not match and are older than @p refetchAfter, it fetches them again.
    /// The client secret is a key for HMAC (OpenID Connect Core 10.1).
    [[nodiscard]] Result<void> verify(const Jwt &token, const QStringList &keyUrls, Millis refetchAfter);

    [[nodiscard]] tl::unexpected<Error> badResponse(const QString &url, int status) const;

private:
    Result<JsonDocument> parse(const QString &url, const EgressResponse &response) const;

    ProviderConnections &m_connections;
    const MethodSettings &m_settings;
    QDeadlineTimer m_deadline;
};

using FormFields = std::vector<std::pair<std::string, QString>>;
/// Omits fields with an empty value.
[[nodiscard]] std::string encodeFormFields(const FormFields &fields);
[[nodiscard]] QString withQueryFields(const QString &url, const FormFields &fields);
/// The content of the file in the setting @p key. It is read for each request, because such files are rotated.
[[nodiscard]] Result<Secret> readProviderFile(const MethodSettings &settings, const char *key);
/// The timeout of one request.
[[nodiscard]] Millis providerTimeout(const MethodSettings &settings);

/// Tests the endpoints that a node itself calls for an OAuth or JWT method. Sends no credentials of the client. Blocks for up to 10 s.
[[nodiscard]] std::vector<SignInEndpoint> probeProvider(const MethodSettings &settings);

} // namespace mdash
