#include "platform/net/redirect.h"

#include "base/asciitext.h"
#include "platform/net/urlscope.h"

namespace mdash {
namespace {

void dropCredentials(EgressRequest &request)
{
    std::erase_if(request.headers, [&](const auto &header) { return std::ranges::count(request.publicHeaders, header.first) == 0; });
    request.basicUser.clear();
    request.basicPassword = request.tlsClientCert = request.tlsClientKey = Secret();
    request.tlsServerName.clear();
    request.aws = nullptr;
}

} // namespace

std::optional<EgressRequest> redirectedRequest(const EgressRequest &request, int status, const std::string &location)
{
    const bool repeats = status == 307 || status == 308;
    if (request.redirects == EgressRequest::Redirects::None || (!repeats && (status < 301 || status > 303)))
        return std::nullopt;
    const std::string origin = originOfUrl(location);
    const bool isSameOrigin = origin == originOfUrl(request.url);
    if (origin.empty() || (!isSameOrigin && request.redirects == EgressRequest::Redirects::SameOrigin))
        return std::nullopt;
    if (!request.redirectBases.empty() && !isWithinUrls(location, request.redirectBases))
        return std::nullopt;
    EgressRequest next = request;
    next.url = location;
    if (!isSameOrigin)
        dropCredentials(next);
    if (!repeats) {
        next.method = "GET";
        next.body.clear();
        next.gate = nullptr;
        std::erase_if(next.headers, [](const auto &header) { return lowered(header.first) == "content-type"; });
    }
    return next;
}

} // namespace mdash
