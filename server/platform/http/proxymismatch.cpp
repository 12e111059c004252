#include "platform/http/proxymismatch.h"

namespace mdash {
namespace {

const char *adviceFor(ProxyMismatch mismatch)
{
    switch (mismatch) {
    case ProxyMismatch::PathCutOff:
        return "The request does not include the path of [server] root_url, but serve_from_sub_path is true.\n"
               "Set serve_from_sub_path = false, or configure the proxy to forward the whole path.\n";
    case ProxyMismatch::PathKept:
        return "The request includes the path of [server] root_url, but serve_from_sub_path is false.\n"
               "Set serve_from_sub_path = true, or configure the proxy to strip that path.\n";
    case ProxyMismatch::HostReplaced: break;
    }
    return "The request's host differs from [server] domain, and enforce_domain is true.\n"
           "Set domain to the host of root_url, and configure the proxy to forward the Host header.\n";
}

} // namespace

Response explainMismatch(ProxyMismatch mismatch)
{
    return Response::text(std::string("Metrics Dashboard is not configured for this URL.\n\n") + adviceFor(mismatch), 404);
}

Response redirectOnce(const std::string &address, std::string_view query, int status, ProxyMismatch otherwise)
{
    constexpr const char *mark = "md-redirected"; // the browser UI removes it again
    Response response = explainMismatch(otherwise);
    if (query.find(mark) == std::string_view::npos) {
        response.status = status;
        response.header("Location", address + (address.find('?') == std::string::npos ? '?' : '&') + mark);
    }
    return response;
}

} // namespace mdash
