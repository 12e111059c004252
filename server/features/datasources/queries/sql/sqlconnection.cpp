#include "features/datasources/queries/sql/sqlconnection.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "platform/net/addresspolicy.h"

#include <QLoggingCategory>

#include <netdb.h>

using namespace Qt::StringLiterals;

namespace mdash {

namespace {

Q_LOGGING_CATEGORY(lcSqlSources, "mdash.datasources")

/// The reason appears only in the log.
tl::unexpected<Error> sqlNotAllowed(const SqlSource &source, std::string_view reason)
{
    auto rejection = sqlUnreachable(source, fromUtf8(reason));
    rejection.value().reason.clear();
    return rejection;
}

Result<std::vector<std::string>> allowedSqlAddresses(const SqlSource &source, const AddressPolicy &policy)
{
    if (!policy.allowsTarget(source.host.find(':') == std::string::npos ? source.host : '[' + source.host + ']', source.port))
        return sqlNotAllowed(source, "host or port is not allowed");
    addrinfo hints{}, *found = nullptr;
    hints.ai_socktype = SOCK_STREAM;
    if (const int problem = getaddrinfo(source.host.c_str(), nullptr, &hints, &found))
        return sqlUnreachable(source, userText("sql.unknownHost", u"unknown host: %1"_s, gai_strerror(problem)));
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

OpenedSqlConnection openSqlConnection(const SqlSource &source, const AddressPolicy &policy, Millis timeout)
{
    const auto addresses = TRY(allowedSqlAddresses(source, policy));
    const std::size_t attempts = std::min<std::size_t>(addresses.size(), 4);
    const auto seconds = static_cast<std::size_t>(std::clamp<qint64>(timeout.count() / 1000, 0, 10));
    const auto open = source.dialect == SqlDialect::Postgres ? openPostgresConnection : openMySqlConnection;
    for (std::size_t i = 0; i < attempts; ++i) {
        auto opened = open(source, addresses[i], static_cast<unsigned>(std::max<std::size_t>(2, seconds / attempts)));
        if (opened || i + 1 == attempts || opened.error().messageId != "egress.unreachable"_L1)
            return opened;
    }
    return sqlUnreachable(source, u"the host name has no address"_s);
}

tl::unexpected<Error> sqlUnreachable(const SqlSource &source, const UserText &reason)
{
    qCInfo(lcSqlSources) << "SQL data source unreachable"
                         << "name" << source.name << "reason" << reason.simplified();
    auto failure = fail(ErrorCode::BadGateway, userText("sql.unreachable", u"Data source \"%1\" could not be reached"_s, source.name),
                        u"egress.unreachable"_s);
    failure.value().reason = keepIdIfUnchanged(reason, reason.simplified());
    return failure;
}

tl::unexpected<Error> sqlConnectionRefused(const SqlSource &source, std::string_view words)
{
    return fail(ErrorCode::BadGateway,
                userText("sql.connectFailed", u"Data source \"%1\": failed to connect: %2"_s, source.name,
                         fromUtf8(words.substr(0, 500)).simplified()),
                u"query.upstream"_s);
}

tl::unexpected<Error> sqlQueryError(ErrorCode code, const UserText &problem)
{
    return fail(code, userText("sql.queryError", u"db query error: %1"_s, problem), u"query.upstream"_s);
}

tl::unexpected<Error> sqlQueryError(ErrorCode code, std::string_view words)
{
    return sqlQueryError(code, UserText::from(trimmed(words.substr(0, 2'000))));
}

} // namespace mdash
