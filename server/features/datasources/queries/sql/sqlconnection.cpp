#include "features/queries/sql/sqlconnection.h"

#include "base/utf8.h"
#include "platform/net/addresspolicy.h"

#include <QLoggingCategory>

#include <netdb.h>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

Q_LOGGING_CATEGORY(lcSqlSources, "mdash.datasources")

/// Only the log says why.
tl::unexpected<Error> sqlNotAllowed(const SqlSource &source, std::string_view reason)
{
    auto refusal = sqlUnreachable(source, reason);
    refusal.value().reason.clear();
    return refusal;
}

Result<std::vector<std::string>> allowedSqlAddresses(const SqlSource &source, const AddressPolicy &policy)
{
    if (!policy.allowsTarget(source.host.find(':') == std::string::npos ? source.host : '[' + source.host + ']', source.port))
        return sqlNotAllowed(source, "host or port are not allowed");
    addrinfo hints{}, *found = nullptr;
    hints.ai_socktype = SOCK_STREAM;
    if (const int problem = getaddrinfo(source.host.c_str(), nullptr, &hints, &found))
        return sqlUnreachable(source, std::string("unknown host: ") + gai_strerror(problem));
    const std::unique_ptr<addrinfo, decltype(&freeaddrinfo)> owner(found, freeaddrinfo);
    std::vector<std::string> addresses;
    for (const addrinfo *each = found; each; each = each->ai_next) {
        const auto address = IpAddress::from(*each->ai_addr);
        if (!address || !policy.allowsAddress(*address, source.port))
            return sqlNotAllowed(source, "its address is not allowed");
        std::array<char, NI_MAXHOST> text{};
        if (getnameinfo(each->ai_addr, each->ai_addrlen, text.data(), NI_MAXHOST, nullptr, 0, NI_NUMERICHOST) == 0)
            addresses.emplace_back(text.data());
    }
    return addresses;
}

} // namespace

OpenedSqlConnection openSqlConnection(const SqlSource &source, const AddressPolicy &policy, Millis patience)
{
    const auto addresses = allowedSqlAddresses(source, policy);
    if (!addresses)
        return tl::unexpected(addresses.error());
    const std::size_t tries = std::min<std::size_t>(addresses->size(), 4);
    const auto seconds = static_cast<std::size_t>(std::clamp<qint64>(patience.count() / 1000, 0, 10));
    const auto open = source.flavour == SqlFlavour::Postgres ? openPostgresConnection : openMySqlConnection;
    for (std::size_t i = 0; i < tries; ++i) {
        auto opened = open(source, (*addresses)[i], static_cast<unsigned>(std::max<std::size_t>(2, seconds / tries)));
        if (opened || i + 1 == tries || opened.error().messageId != "egress.unreachable"_L1)
            return opened;
    }
    return sqlUnreachable(source, "it has no address");
}

tl::unexpected<Error> sqlUnreachable(const SqlSource &source, std::string_view reason)
{
    qCInfo(lcSqlSources) << "a database could not be reached"
                         << "name" << source.name << "reason" << fromUtf8(reason).simplified();
    auto failure = fail(ErrorCode::BadGateway, u"Data source \"%1\" could not be reached"_s.arg(source.name), u"egress.unreachable"_s);
    failure.value().reason = fromUtf8(reason).simplified();
    return failure;
}

tl::unexpected<Error> sqlRefusedUs(const SqlSource &source, std::string_view words)
{
    return fail(ErrorCode::BadGateway,
                u"Data source \"%1\": failed to connect: %2"_s.arg(source.name, fromUtf8(words.substr(0, 500)).simplified()),
                u"query.upstream"_s);
}

tl::unexpected<Error> sqlQueryError(ErrorCode code, std::string_view words)
{
    return fail(code, u"db query error: "_s + fromUtf8(trimmed(words.substr(0, 2'000))), u"query.upstream"_s);
}

} // namespace mdash
