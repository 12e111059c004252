#pragma once

#include <QByteArray>

#include <string>
#include <string_view>

namespace mdash {

/// Percent-encodes everything in @p text except unreserved characters (RFC 3986) and those in @p kept.
[[nodiscard]] inline std::string percentEncode(std::string_view text, const char *kept = "")
{
    return QByteArray::fromRawData(text.data(), static_cast<qsizetype>(text.size())).toPercentEncoding(kept).toStdString();
}

} // namespace mdash
