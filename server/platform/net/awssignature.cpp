#include "platform/net/awssignature.h"

#include "base/asciitext.h"
#include "base/percentencoding.h"
#include "platform/net/curlurl.h"

#include <QDateTime>
#include <QMessageAuthenticationCode>

#include <algorithm>
#include <cctype>
#include <map>

namespace mdash {
namespace {

using AwsParameters = std::vector<std::pair<std::string, std::string>>; // percent-encoded names and values

std::string awsHashOf(std::string_view bytes)
{
    return QCryptographicHash::hash(QByteArrayView(bytes), QCryptographicHash::Sha256).toHex().toStdString();
}

/// A plus sign is a space, and a percent sign that starts no escape is itself.
std::string awsReencoded(QByteArray text)
{
    const auto isHexAt = [&](qsizetype at) { return at < text.size() && std::isxdigit(static_cast<unsigned char>(text.at(at))); };
    for (qsizetype at = text.indexOf('%'); at >= 0; at = text.indexOf('%', at + 1)) {
        if (!isHexAt(at + 1) || !isHexAt(at + 2))
            text.insert(at + 1, "25");
    }
    return QByteArray::fromPercentEncoding(text.replace('+', ' ')).toPercentEncoding().toStdString();
}

AwsParameters awsParametersOf(const CurlUrl &url)
{
    AwsParameters parameters;
    for (const QByteArray &pair : QByteArray::fromStdString(url.query()).split('&')) {
        const qsizetype nameSize = pair.contains('=') ? pair.indexOf('=') : pair.size();
        if (!pair.isEmpty())
            parameters.emplace_back(awsReencoded(pair.left(nameSize)), awsReencoded(pair.mid(nameSize + 1)));
    }
    return parameters;
}

std::string awsQueryOf(const AwsParameters &parameters)
{
    std::string query;
    for (const auto &[name, value] : parameters)
        query += (query.empty() ? "" : "&") + name + '=' + value;
    return query;
}

/// Without empty segments. curl has already removed dot segments.
std::string awsPathOf(const CurlUrl &url)
{
    // Existing escapes must stay, but Qt encodes every percent sign.
    std::string path = QByteArray::fromStdString(url.path()).toPercentEncoding("/!$&'()*+,;=:@").replace("%25", "%").toStdString();
    path.erase(std::unique(path.begin(), path.end(), [](char a, char b) { return a == '/' && b == '/'; }), path.end());
    return path;
}

std::string awsHostOf(const CurlUrl &url)
{
    const bool isDefaultPort = url.port() == (url.scheme() == "https" ? 443 : 80);
    return lowered(url.host()) + (isDefaultPort ? "" : ':' + std::to_string(url.port()));
}

void replaceAwsHeader(EgressRequest &request, const std::string &name, const std::string &value)
{
    std::erase_if(request.headers, [&](const auto &header) { return lowered(header.first) == lowered(name); });
    request.headers.emplace_back(name, value);
}

struct AwsSignedHeaders
{
    std::string names;
    std::string lines;
};

/// Only the headers that AWS requires, because a proxy may change others.
AwsSignedHeaders awsSignedHeadersOf(const EgressRequest &request)
{
    std::map<std::string, QByteArrayList> sorted;
    for (const auto &[written, value] : request.headers) {
        if (const std::string name = lowered(written); name == "host" || name == "content-type" || name.starts_with("x-amz-"))
            sorted[name].append(QByteArray::fromStdString(value).simplified());
    }
    AwsSignedHeaders headers;
    for (const auto &[name, values] : sorted) {
        headers.names += (headers.names.empty() ? "" : ";") + name;
        headers.lines += name + ':' + values.join(',').toStdString() + '\n';
    }
    return headers;
}

std::string awsAuthorization(const AwsCredentials &aws, const std::string &time, const std::string &canonicalRequest,
                             const std::string &headerNames)
{
    const std::string algorithm = "AWS4-HMAC-SHA256", terminator = "aws4_request", day = time.substr(0, time.find('T'));
    const std::string scope = day + '/' + aws.region + '/' + aws.service + '/' + terminator;
    const std::string toSign = algorithm + '\n' + time + '\n' + scope + '\n' + awsHashOf(canonicalRequest);
    QByteArray chain = "AWS4" + aws.secretKey.reveal();
    for (const std::string &part : {day, aws.region, aws.service, terminator, toSign})
        chain = QMessageAuthenticationCode::hash(QByteArray::fromStdString(part), chain, QCryptographicHash::Sha256);
    return algorithm + " Credential=" + aws.accessKey.reveal().toStdString() + '/' + scope + ", SignedHeaders=" + headerNames +
           ", Signature=" + chain.toHex().toStdString();
}

} // namespace

EgressRequest withAwsSignature(EgressRequest request)
{
    if (!request.aws)
        return request;
    const CurlUrl url(request.url);
    if (!url.isHttp())
        return request;
    const std::string host = awsHostOf(url), path = awsPathOf(url), bodyHash = awsHashOf(request.body);
    const std::string time = QDateTime::currentDateTimeUtc().toString(u"yyyyMMdd'T'HHmmss'Z'").toStdString();
    AwsParameters parameters = awsParametersOf(url);
    request.url = url.scheme() + "://" + host + path + (parameters.empty() ? "" : "?") + awsQueryOf(parameters);
    request.basicUser.clear();

    if (std::ranges::none_of(request.headers, [](const auto &header) { return lowered(header.first) == "host"; }))
        request.headers.emplace_back("Host", host);
    replaceAwsHeader(request, "X-Amz-Date", time);
    replaceAwsHeader(request, "X-Amz-Content-Sha256", bodyHash); // OpenSearch Serverless requires it
    if (!request.aws->sessionToken.isEmpty())
        replaceAwsHeader(request, "X-Amz-Security-Token", request.aws->sessionToken.reveal().toStdString());

    std::ranges::sort(parameters);
    const AwsSignedHeaders headers = awsSignedHeadersOf(request);
    const std::string canonicalRequest = request.method + '\n' + percentEncode(path, "/") + '\n' + awsQueryOf(parameters) + '\n' +
                                         headers.lines + '\n' + headers.names + '\n' + bodyHash;
    replaceAwsHeader(request, "Authorization", awsAuthorization(*request.aws, time, canonicalRequest, headers.names));
    return request;
}

} // namespace mdash
