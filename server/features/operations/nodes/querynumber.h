#pragma once

#include "base/utf8.h"
#include "platform/http/request.h"

namespace mdash {

/// The query parameter @p name. Fails with InvalidInput unless it is absent or a number from @p least to @p most.
[[nodiscard]] inline Result<qint64> numberIn(const Request &request, std::string_view name, qint64 fallback, qint64 least, qint64 most)
{
    const auto text = request.query(name);
    if (!text)
        return fallback;
    bool isNumber = false;
    const qint64 number = text->toLongLong(&isNumber);
    if (!isNumber || number < least || number > most)
        return fail(ErrorCode::InvalidInput, QStringLiteral("%1 is \"%2\", expected a number from %3 to %4")
                                                 .arg(fromUtf8(name), *text, QString::number(least), QString::number(most)));
    return number;
}

} // namespace mdash
