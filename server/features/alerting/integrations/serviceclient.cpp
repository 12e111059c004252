#include "features/alerting/integrations/serviceclient.h"

#include "base/asciitext.h"
#include "base/urlcredentials.h"
#include "base/utf8.h"
#include "features/alerting/integrations/httpconfig.h"
#include "features/alerting/integrations/serviceexchange.h"
#include "platform/crypto/digest.h"
#include "platform/net/accesstokens.h"
#include "platform/work/continuation.h"

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

EgressRequest tokenRequestOf(const IntegrationSettings &settings, bool hasCredentialsInForm)
{
    const std::string prefix = "http_config.oauth2.";
    const TokenClient client{.tokenUrl = settings.text(prefix + "token_url"),
                             .id = settings.text(prefix + "client_id"),
                             .secret = Secret(QByteArray::fromStdString(settings.text(prefix + "client_secret"))),
                             .scopes = fromUtf8(settings.text(prefix + "scopes")).replace(", "_L1, " "_L1).simplified().toStdString(),
                             .parameters = settings.pairs(prefix + "endpoint_params")};
    EgressRequest request = accessTokenRequest(client, hasCredentialsInForm);
    setTlsConfig(request, settings, prefix + "tls_config.");
    setProxyConfig(request, settings, "http_config.");
    setProxyConfig(request, settings, prefix + "proxy_config.");
    return request;
}

} // namespace

/// Sends the follow-up requests of one attempt, and reports its last outcome.
struct ServiceClient::Attempt
{
    void proceed(SendOutcome outcome) const
    {
        if (outcome.report.result == DeliveryResult::Ambiguous && beginsWithLookup && !hasStarted())
            outcome.report.result = DeliveryResult::NotDelivered;
        if (!outcome.followUp)
            return done(std::move(outcome));
        EgressRequest &request = outcome.followUp->request;
        request.isUnwanted = isUnwanted;
        request.gate = request.body.empty() || request.isLookup ? nullptr : gate;
        request.timeout = request.timeout ? request.timeout : timeout;
        setHttpConfig(request, message->settings);
        client.m_timeouts.applyTo(request, message->settings);
        whenFinished(
            client.m_egress.sendAfter(outcome.followUp->delay, std::move(request)),
            [*this, outcomeOf = outcome.followUp->outcomeOf](const Result<EgressResponse> &response) { proceed(outcomeOf(response)); });
    }

    ServiceClient client;
    std::shared_ptr<const OutgoingNotification> message;
    std::shared_ptr<const std::atomic<bool>> isUnwanted;
    std::shared_ptr<BodyGate> gate;
    std::optional<Millis> timeout;
    bool beginsWithLookup = false;
    std::function<bool()> hasStarted;
    std::function<void(SendOutcome)> done;
};

/// One request that needs a token.
struct ServiceClient::Exchange : std::enable_shared_from_this<Exchange>
{
    Exchange(const ServiceClient &owner, EgressRequest wanted, const IntegrationSettings &given, Done onDone)
        : egress(owner.m_egress), tokens(owner.m_tokens), request(std::move(wanted)), settings(given), done(std::move(onDone))
    {
        const EgressRequest whole = tokenRequestOf(settings, true);
        key = sha256(whole.url + '\n' + whole.body + '\n' + whole.tlsClientKey.reveal().toStdString());
    }

    void fetchToken(bool hasCredentialsInForm)
    {
        EgressRequest tokenRequest = tokenRequestOf(settings, hasCredentialsInForm);
        tokenRequest.isUnwanted = request.isUnwanted;
        tokenRequest.timeout = request.timeout;
        tokenRequest.connectTimeout = request.connectTimeout;
        whenFinished(egress.send(std::move(tokenRequest)),
                     [self = shared_from_this(), hasCredentialsInForm](const Result<EgressResponse> &response) {
                         const auto token = accessTokenIn(response);
                         if (mayNeedCredentialsInForm(response) && !hasCredentialsInForm)
                             return self->fetchToken(true);
                         if (!token)
                             return self->done(tl::unexpected(token.error()));
                         self->tokens->put(self->key, *token);
                         self->sendWith(token->value, true);
                     });
    }

    void sendWith(const Secret &token, bool isFresh)
    {
        EgressRequest authorized = request;
        authorized.basicUser.clear();
        std::erase_if(authorized.headers, [](const auto &header) { return lowered(header.first) == "authorization"; });
        authorized.headers.emplace_back("Authorization", "Bearer " + token.reveal().toStdString());
        whenFinished(egress.send(std::move(authorized)),
                     [self = shared_from_this(), token, isFresh](const Result<EgressResponse> &response) {
                         if (response && response->status == 401 && !isFresh) // the token was revoked
                             return self->fetchToken(false);
                         self->done(response.map([&](EgressResponse shown) {
                             shown.body = QByteArray::fromStdString(shown.body)
                                              .replace(token.reveal(), QByteArrayView(redacted.data(), std::ssize(redacted)))
                                              .toStdString();
                             return shown;
                         }));
                     });
    }

    Egress &egress;
    const std::shared_ptr<AccessTokenCache> tokens;
    const EgressRequest request;
    const IntegrationSettings settings;
    const Done done;
    QByteArray key;
};

ServiceClient::ServiceClient(Egress &egress, const ReceiverTimeouts &timeouts)
    : m_egress(egress), m_timeouts(timeouts), m_tokens(std::make_shared<AccessTokenCache>())
{}

void ServiceClient::deliver(std::shared_ptr<const OutgoingNotification> message, ServiceRequests requests, std::function<bool()> hasStarted,
                            std::function<void(SendOutcome)> done) const
{
    EgressRequest &first = requests.front();
    const Attempt attempt{*this,         std::move(message), first.isUnwanted,      first.gate,
                          first.timeout, first.isLookup,     std::move(hasStarted), std::move(done)};
    if (first.isLookup)
        first.gate.reset();
    const IntegrationSettings &settings = attempt.message->settings;
    for (std::size_t i = 1; i < requests.size(); ++i)
        send(std::move(requests[i]), settings, [](const Result<EgressResponse> &) {});
    send(std::move(first), settings, [attempt](const Result<EgressResponse> &response) {
        attempt.proceed(serviceOutcome(*attempt.message, response, !attempt.beginsWithLookup && attempt.hasStarted()));
    });
}

void ServiceClient::send(EgressRequest request, const IntegrationSettings &settings, Done done) const
{
    m_timeouts.applyTo(request, settings);
    if (!settings.type().option("http_config.oauth2.token_url") || !settings.isSet("http_config.oauth2.token_url"))
        return whenFinished(m_egress.send(std::move(request)), std::move(done));
    const auto exchange = std::make_shared<Exchange>(*this, std::move(request), settings, std::move(done));
    if (const auto token = m_tokens->find(exchange->key))
        exchange->sendWith(*token, false);
    else
        exchange->fetchToken(false);
}

} // namespace mdash
