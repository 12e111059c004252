#pragma once

#include <boost/beast/http/rfc7230.hpp>

#include <string_view>

namespace mdash {

/// Whether the list @p value, such as "keep-alive, Upgrade", contains @p token, ignoring case.
[[nodiscard]] inline bool hasToken(std::string_view value, std::string_view token)
{
    return boost::beast::http::token_list(value).exists(token);
}

} // namespace mdash
