#include "platform/net/awsidentity.h"

#include "base/asciitext.h"
#include "base/percentencoding.h"
#include "base/textfile.h"
#include "base/try.h"
#include "base/utf8.h"
#include "platform/config/settings.h"
#include "platform/net/awsresponse.h"
#include "platform/net/urlscope.h"
#include "platform/work/executor.h"

#include <QCryptographicHash>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr auto awsSection = "aws_identity"_L1;

tl::unexpected<Error> notListedForAws(const QString &setting, const QString &value)
{
    return fail(ErrorCode::InvalidInput,
                userText("aws.notListed",
                         u"AWS roles and the node's own identity need the operator's permission: [aws_identity] %1 does not list %2"_s,
                         setting, value));
}

/// Whether somebody other than the endpoint could receive the request, or use its signature.
bool mayBeIntercepted(const EgressRequest &request)
{
    return request.proxy || request.tlsSkipVerify || !request.tlsCaCert.isEmpty() || !request.tlsServerName.empty() ||
           std::ranges::any_of(request.headers, [](const auto &header) { return lowered(header.first) == "host"; });
}

} // namespace

AwsIdentity::AwsIdentity(const Settings &settings, ListKeys keys)
    : m_listKeys(std::move(keys)), m_roles(settings.list(awsSection, m_listKeys.roles)),
      m_orgIds(settings.list(awsSection, m_listKeys.orgIds)), m_endpoints(settings.list(awsSection, m_listKeys.endpoints)),
      m_stsEndpoint(settings.text(awsSection, u"sts_endpoint"_s).toStdString()),
      m_stsRegion(settings.text(awsSection, u"sts_region"_s).toStdString()), m_environment(settings.environment())
{}

Result<void> AwsIdentity::checkAllowed(const EgressRequest &request) const
{
    if (const QString role = request.aws->roleArn.empty() ? u"self"_s : fromUtf8(request.aws->roleArn);
        !m_roles.contains(role) || request.aws->roleArn == "self")
        return notListedForAws(m_listKeys.roles, role.left(200));
    if (const QString org = QString::number(request.aws->orgId); !m_orgIds.contains(org))
        return notListedForAws(m_listKeys.orgIds, org);
    if (std::ranges::none_of(m_endpoints, [&](const QString &base) { return isWithinUrls(request.url, {base.toStdString()}); }))
        return notListedForAws(m_listKeys.endpoints, fromUtf8(originOfUrl(request.url)));
    if (mayBeIntercepted(request))
        return fail(ErrorCode::InvalidInput,
                    userText("aws.ownConnection",
                             u"AWS roles and the node's own identity cannot be combined with a proxy, TLS settings or a Host header"_s));
    return {};
}

void AwsIdentity::findKeys(Egress &egress, const EgressRequest &request, const OnKeys &done)
{
    if (const auto allowed = checkAllowed(request); !allowed)
        return done(tl::unexpected(allowed.error()));
    const AwsCredentials &wanted = *request.aws;
    if (!wanted.accessKey.isEmpty())
        return assumeRole(egress, wanted, wanted, done);
    findOwnKeys(egress, [this, &egress, wanted, done](const Result<AwsCredentials> &own) {
        own && !wanted.roleArn.empty() ? assumeRole(egress, *own, wanted, done) : done(own);
    });
}

void AwsIdentity::findOwnKeys(Egress &egress, const OnKeys &done)
{
    const auto secret = [this](const QString &name) { return Secret(m_environment.value(name).trimmed().toUtf8()); };
    const AwsCredentials keys{{}, {}, secret(u"AWS_ACCESS_KEY_ID"_s), secret(u"AWS_SECRET_ACCESS_KEY"_s), secret(u"AWS_SESSION_TOKEN"_s)};
    if (!keys.accessKey.isEmpty() && !keys.secretKey.isEmpty())
        return done(keys);
    const QString role = m_environment.value(u"AWS_ROLE_ARN"_s), file = m_environment.value(u"AWS_WEB_IDENTITY_TOKEN_FILE"_s);
    if (role.isEmpty() || file.isEmpty())
        return done(
            fail(ErrorCode::InvalidInput,
                 userText("aws.noIdentity",
                          u"The node has no AWS identity: set %1, or %2. The instance and container metadata services are not supported."_s,
                          u"AWS_ACCESS_KEY_ID + AWS_SECRET_ACCESS_KEY"_s, u"AWS_ROLE_ARN + AWS_WEB_IDENTITY_TOKEN_FILE"_s)));
    const auto token = readTextFile(file, 1); // each time, because Kubernetes replaces it
    if (!token)
        return done(fail(ErrorCode::BadGateway, u"AWS_WEB_IDENTITY_TOKEN_FILE: "_s + token.error().detail));
    askSts(egress, "AssumeRoleWithWebIdentity",
           {.body = "RoleArn=" + percentEncode(role.toStdString()) + "&WebIdentityToken=" + percentEncode(trimmed(*token))}, done);
}

void AwsIdentity::assumeRole(Egress &egress, AwsCredentials caller, const AwsCredentials &wanted, const OnKeys &done)
{
    EgressRequest request{.body = "RoleArn=" + percentEncode(wanted.roleArn)};
    if (!wanted.externalId.empty())
        request.body += "&ExternalId=" + percentEncode(wanted.externalId);
    caller.region = m_stsRegion;
    caller.service = "sts";
    caller.roleArn.clear();
    request.aws = std::make_shared<AwsCredentials>(std::move(caller));
    askSts(egress, "AssumeRole", std::move(request), done);
}

void AwsIdentity::askSts(Egress &egress, const std::string &action, EgressRequest request, const OnKeys &done)
{
    if (m_stsEndpoint.empty())
        return done(fail(ErrorCode::InvalidInput,
                         u"[aws_identity] sts_endpoint: "_s + userText("validation.valueMissing", u"expected a value, got none"_s)));
    const QByteArray signer = request.aws ? request.aws->accessKey.reveal() + ' ' + request.aws->secretKey.reveal() : QByteArray();
    const QByteArray key = QCryptographicHash::hash(QByteArray::fromStdString(request.body) + ' ' + signer, QCryptographicHash::Sha256);
    std::unique_lock lock(m_mutex);
    const QDateTime now = QDateTime::currentDateTimeUtc();
    std::erase_if(m_sessions, [&](const auto &each) { return each.second.waiting.empty() && each.second.usableUntil <= now; });
    Session &session = m_sessions[key];
    if (session.renewAt.isValid() && now < session.renewAt) {
        const AwsCredentials keys = session.keys;
        lock.unlock();
        return done(keys);
    }
    session.waiting.push_back(done);
    if (session.waiting.size() > 1)
        return;
    lock.unlock();
    request.method = "POST";
    request.url = m_stsEndpoint;
    request.headers = {{"Content-Type", "application/x-www-form-urlencoded"}};
    request.body += "&Action=" + action + "&Version=2011-06-15&RoleSessionName=metrics-dashboard";
    request.server = u"AWS STS"_s;
    request.timeout = std::chrono::seconds(5);
    request.maxBody = 1u << 20;
    whenFinished(sendToAws(egress, std::move(request)),
                 [this, key, action](const Result<EgressResponse> &response) { finishSession(key, action, response); });
}

void AwsIdentity::finishSession(const QByteArray &key, const std::string &action, const Result<EgressResponse> &response)
{
    constexpr int secondsBeforeExpiry = 300, margin = 30; // the second is also the pause after a failed renewal
    QDateTime expiry;
    auto keys = response.and_then([&](const EgressResponse &received) -> Result<AwsCredentials> {
        const AwsElement result = TRY(readAwsResponse(received, action));
        const auto secret = [&](const char *name) { return Secret(QByteArray::fromStdString(result["Credentials"][name].text)); };
        expiry = QDateTime::fromString(fromUtf8(result["Credentials"]["Expiration"].text), Qt::ISODateWithMs);
        if (!expiry.isValid() || secret("AccessKeyId").isEmpty())
            return fail(ErrorCode::BadGateway,
                        userText("aws.invalidResponse", u"%1: not a response of AWS (HTTP status %2): check the endpoint"_s, action,
                                 received.status));
        return AwsCredentials{{}, {}, secret("AccessKeyId"), secret("SecretAccessKey"), secret("SessionToken")};
    });
    std::unique_lock lock(m_mutex);
    Session &session = m_sessions[key];
    const std::vector<OnKeys> waiting = std::exchange(session.waiting, {});
    const QDateTime now = QDateTime::currentDateTimeUtc();
    if (keys) {
        session = {*keys, expiry.addSecs(-secondsBeforeExpiry), expiry.addSecs(-margin), {}};
    } else if (session.usableUntil.isValid() && now < session.usableUntil && (!response || isTemporaryAwsError(*response))) {
        keys = session.keys;
        session.renewAt = std::min(now.addSecs(margin), session.usableUntil);
    } else {
        m_sessions.erase(key);
    }
    lock.unlock();
    for (const OnKeys &done : waiting)
        done(keys);
}

std::shared_ptr<AwsIdentity> awsIdentityForDataSources(const Settings &settings)
{
    return std::make_shared<AwsIdentity>(settings,
                                         AwsIdentity::ListKeys{u"datasource_roles"_s, u"datasource_org_ids"_s, u"datasource_endpoints"_s});
}

std::shared_ptr<AwsIdentity> awsIdentityForReceivers(const Settings &settings)
{
    return std::make_shared<AwsIdentity>(settings, AwsIdentity::ListKeys{u"sns_roles"_s, u"sns_org_ids"_s, u"sns_endpoints"_s});
}

} // namespace mdash
