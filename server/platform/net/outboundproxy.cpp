#include "platform/net/outboundproxy.h"

#include "base/asciitext.h"
#include "base/network.h"
#include "base/urlcredentials.h"
#include "base/utf8.h"

namespace mdash {
namespace {

std::string proxyVariable(const char *name)
{
    const QByteArray value = qgetenv(name).trimmed();
    return (value.isEmpty() ? qgetenv(lowered(name).c_str()).trimmed() : value).toStdString();
}

std::string withProxyScheme(const std::string &url)
{
    return url.empty() || url.find("://") != url.npos ? url : "http://" + url;
}

bool isLoopbackHost(const std::string &host)
{
    return host == "localhost" || host.ends_with(".localhost") || Network::parse("127.0.0.0/8").value().contains(host) ||
           Network::parse("::1").value().contains(host);
}

/// `example.org` also covers its subdomains; `.example.org` and `*.example.org` cover only those.
bool exceptionCovers(std::string_view entry, const std::string &host, int port)
{
    if (entry == "*")
        return true;
    if (const auto network = Network::parse(entry))
        return network->contains(host);
    if (const std::size_t colon = entry.rfind(':'); colon != entry.npos && !entry.ends_with(']')) {
        if (entry.substr(colon + 1) != std::to_string(port))
            return false;
        entry = entry.substr(0, colon);
    }
    const std::string name = bareHost(entry.starts_with("*.") ? entry.substr(1) : entry);
    if (const auto address = parseIp(host))
        return parseIp(name) == address;
    return !name.empty() && (host == name || host.ends_with(name.starts_with('.') ? name : '.' + name));
}

} // namespace

std::string bareHost(std::string_view host)
{
    return lowered(trimmed(host.ends_with('.') ? host.substr(0, host.size() - 1) : host, "[]"));
}

OutboundProxy OutboundProxy::ofEnvironment()
{
    return {.forHttp = proxyVariable("HTTP_PROXY"), .forHttps = proxyVariable("HTTPS_PROXY"), .exceptions = proxyVariable("NO_PROXY")};
}

std::string OutboundProxy::urlFor(std::string_view scheme, std::string_view host, int port) const
{
    const std::string &url = scheme == "https" ? forHttps : forHttp;
    if (url.empty())
        return {};
    const std::string bare = bareHost(host);
    if (exceptsLoopback && isLoopbackHost(bare))
        return {};
    for (const QByteArray &entry : QByteArray::fromStdString(exceptions).split(',')) {
        if (exceptionCovers(entry.trimmed().toStdString(), bare, port))
            return {};
    }
    return withProxyScheme(url);
}

std::string OutboundProxy::description() const
{
    const auto shown = [](const std::string &url) { // a password may contain any character here
        const std::size_t at = url.rfind('@');
        return at == url.npos ? url : std::string(redacted) + url.substr(at);
    };
    if (forHttp.empty() && forHttps.empty())
        return {};
    return "HTTP_PROXY=" + shown(forHttp) + " HTTPS_PROXY=" + shown(forHttps) + " NO_PROXY=" + exceptions;
}

} // namespace mdash
