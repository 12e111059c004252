#pragma once

#include <QByteArray>

#include <string>
#include <string_view>

namespace mdash {

/// @p text with everything as %XX but unreserved characters (RFC 3986) and those of @p kept.
[[nodiscard]] inline std::string percentEncode(std::string_view text, const char *kept = "")
{
    return QByteArray::fromRawData(text.data(), static_cast<qsizetype>(text.size())).toPercentEncoding(kept).toStdString();
}

} // namespace mdash
