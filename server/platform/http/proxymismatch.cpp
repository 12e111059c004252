#include "platform/http/proxymismatch.h"

namespace mdash {
namespace {

const char *adviceFor(ProxyMismatch mismatch)
{
    switch (mismatch) {
    case ProxyMismatch::PathCutOff:
        return "The request came without the path of [server] root_url, but serve_from_sub_path is true.\n"
               "Set serve_from_sub_path = false, or let the proxy pass the whole path on.\n";
    case ProxyMismatch::PathKept:
        return "The request came with the path of [server] root_url, but serve_from_sub_path is false.\n"
               "Set serve_from_sub_path = true, or let the proxy cut that path off.\n";
    case ProxyMismatch::HostReplaced: break;
    }
    return "The request came for another host than [server] domain, and enforce_domain is true.\n"
           "Let domain name the host of root_url, and let the proxy pass the header Host on.\n";
}

} // namespace

Response explainMismatch(ProxyMismatch mismatch)
{
    return Response::text(std::string("Metrics Dashboard is not set up for this address.\n\n") + adviceFor(mismatch), 404);
}

Response redirectOnce(const std::string &address, std::string_view query, int status, ProxyMismatch otherwise)
{
    constexpr const char *mark = "md-redirected"; // the browser UI takes it away again
    Response response = explainMismatch(otherwise);
    if (query.find(mark) == std::string_view::npos) {
        response.status = status;
        response.header("Location", address + (address.find('?') == std::string::npos ? '?' : '&') + mark);
    }
    return response;
}

} // namespace mdash
