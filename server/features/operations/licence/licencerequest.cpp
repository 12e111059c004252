#include "features/operations/licence/licencerequest.h"

#include "base/json.h"
#include "platform/crypto/digest.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view licenceRequestKind = "metrics-dashboard-licence-request";

QString proofOfLicence(const QString &token, const QString &url)
{
    return QString::fromLatin1(sha256Hex((token + u'\n' + url).toUtf8()));
}

} // namespace

LicenceRequest licenceRequestFor(const QString &url, const QString &token)
{
    LicenceRequest request;
    request.url = normalRootUrl(url);
    if (!token.isEmpty()) {
        request.present = token.section(u'.', 0, -2);
        request.proof = proofOfLicence(token, request.url);
    }
    return request;
}

std::string writeLicenceRequest(const LicenceRequest &request)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("kind", licenceRequestKind).member("for", request.url).member("clusterId", request.clusterId);
    json.member("activeUsers", request.activeUsers).member("present", request.present).member("proof", request.proof).endObject();
    return text + '\n';
}

Result<LicenceRequest> readLicenceRequest(std::string_view text)
{
    const auto document = JsonDocument::parse(text);
    const JsonValue root = document ? document->root() : JsonValue();
    if (root["kind"].string() != licenceRequestKind)
        return fail(
            ErrorCode::InvalidInput,
            userText("licence.invalidRequestFile",
                     u"Not a valid request file: expected the file saved by the console or returned by GET /api/licensing/request."_s));
    const LicenceRequest request{root["for"].text(), root["clusterId"].text(), root["activeUsers"].integer(0), root["present"].text(),
                                 root["proof"].text()};
    if (normalRootUrl(request.url).isEmpty())
        return fail(ErrorCode::InvalidInput,
                    userText("licence.invalidRequestUrl",
                             uR"("for" in the request is "%1": expected a URL such as https://metrics.example.org/)"_s, request.url));
    return request;
}

/// Ed25519 signatures are deterministic, so the key's owner can reproduce the installation's token.
Result<Licence> verifiedLicence(const LicenceRequest &request, const SigningKey &key)
{
    const std::string signedText = request.present.toStdString();
    const std::string token = signedText + '.' + base64Url(key.sign(signedText));
    if (!equalInConstantTime(proofOfLicence(QString::fromStdString(token), request.url).toUtf8(), request.proof.toUtf8()))
        return fail(ErrorCode::InvalidInput,
                    userText("licence.requestModified",
                             u"The request was modified, or the licence that it refers to was not signed with this key."_s));
    return readLicence(token, {key.verifyingKey()});
}

} // namespace mdash
