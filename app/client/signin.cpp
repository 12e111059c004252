#include "client/signin.h"

#include "base/json.h"
#include "client/nodeerror.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

using Done = std::function<void(const Result<SignedIn> &)>;
using Kind = NodeOutcome::Kind;

struct SignInTexts
{
    Q_DECLARE_TR_FUNCTIONS(SignIn)
};

/// Returns the error for a failed sign-in.
tl::unexpected<Error> rejection(const NodeOutcome &outcome, const Credentials &credentials)
{
    if (outcome.kind != Kind::Responded)
        return fail(ErrorCode::Unavailable, outcome.problem);
    const Error error = errorIn(outcome);
    if (outcome.status == 429 || error.messageId == "login.throttled"_L1) // a retry of the latter would count as another attempt
        return fail(outcome.status == 429 ? ErrorCode::TooManyRequests : ErrorCode::Unauthenticated,
                    SignInTexts::tr("Too many failed attempts. Wait a few minutes, then sign in again."));
    if (error.messageId == "login.formDisabled"_L1)
        return fail(ErrorCode::Unauthenticated,
                    SignInTexts::tr("Password sign-in is disabled on this server. Sign in with a browser instead."));
    if (error.messageId == "login.refused"_L1) // the password is correct, but an LDAP group is missing, for example
        return fail(ErrorCode::Unauthenticated, error.detail);
    if (error.messageId == "login.needsCode"_L1)
        return fail(ErrorCode::Unavailable, error.detail, error.messageId);
    if (outcome.status == 502 && !requestIdIn(outcome).isEmpty()) // the node cannot reach the LDAP directory, or the code's node
        return fail(ErrorCode::Unavailable, error.detail);
    if (outcome.status >= 500)
        return fail(ErrorCode::Unavailable,
                    SignInTexts::tr("%1 cannot verify your credentials at the moment. Retrying.").arg(outcome.responder()));
    switch (credentials.kind) {
    case Credentials::Kind::Password: return fail(ErrorCode::Unauthenticated, SignInTexts::tr("Incorrect user name or password."));
    case Credentials::Kind::Token: return fail(ErrorCode::Unauthenticated, SignInTexts::tr("The token is unknown or has expired."));
    case Credentials::Kind::Code: break;
    }
    return fail(ErrorCode::Unauthenticated, SignInTexts::tr("The code has been used or has expired. Create a new one."));
}

/// Checks whether the node accepts @p authorization, using a route that every signed-in user may call.
void verifyCredentials(HttpClient &http, const QUrl &node, const Credentials &credentials, Secret authorization, QObject *context,
                       Done done)
{
    http.send({.node = node, .path = u"/api/login/ping"_s, .authorization = authorization, .deadline = std::chrono::seconds(10)}, context,
              [credentials, authorization, done = std::move(done)](const NodeOutcome &outcome) {
                  if (outcome.kind == Kind::Responded && outcome.status == 200)
                      done(SignedIn{authorization, credentials.user});
                  else
                      done(rejection(outcome, credentials));
              });
}

std::string bodyOf(const Credentials &credentials)
{
    std::string body;
    JsonWriter json(body);
    json.beginObject();
    const std::string secret = credentials.secret.reveal().toStdString();
    if (credentials.kind == Credentials::Kind::Code)
        json.member("code", secret);
    else
        json.member("user", credentials.user).member("password", secret);
    json.endObject();
    return body;
}

/// Parses the session from a response of POST /api/login/console.
Result<SignedIn> sessionIn(const NodeOutcome &outcome, const Credentials &credentials)
{
    const auto document = JsonDocument::parse(std::string_view(outcome.body.constData(), static_cast<std::size_t>(outcome.body.size())));
    const std::string_view token = document ? document->root()["token"].string() : std::string_view();
    if (token.empty())
        return fail(ErrorCode::BadGateway, SignInTexts::tr("%1 sent an unexpected response.").arg(outcome.responder()));
    const QString user = document->root()["user"].text(credentials.user);
    return SignedIn{Secret("Bearer " + QByteArray(token.data(), static_cast<qsizetype>(token.size()))), user, true};
}

} // namespace

void signIn(HttpClient &http, const QUrl &node, const Credentials &credentials, QObject *context, Done done)
{
    if (credentials.kind == Credentials::Kind::Token)
        return verifyCredentials(http, node, credentials, Secret("Bearer " + credentials.secret.reveal()), context, std::move(done));
    http.send({.method = "POST",
               .node = node,
               .path = u"/api/login/console"_s,
               .body = bodyOf(credentials),
               .deadline = std::chrono::seconds(10)},
              context, [credentials, done = std::move(done)](const NodeOutcome &outcome) {
                  if (outcome.kind == Kind::Responded && outcome.status == 200)
                      done(sessionIn(outcome, credentials));
                  else
                      done(rejection(outcome, credentials));
              });
}

void endSession(HttpClient &http, const QUrl &node, const Secret &authorization, QObject *context, std::function<void()> done)
{
    http.send({.method = "POST",
               .node = node,
               .path = u"/api/login/console/logout"_s,
               .body = "{}",
               .authorization = authorization,
               .deadline = std::chrono::seconds(1)},
              context, [done = std::move(done)](const NodeOutcome &) { done(); });
}

} // namespace mdash::console
