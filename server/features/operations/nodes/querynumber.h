#pragma once

#include "base/utf8.h"
#include "platform/http/request.h"

namespace mdash {

/// Reads the query parameter @p name. Fails with InvalidInput unless it is absent or a number from @p minimum to @p limit.
[[nodiscard]] inline Result<qint64> numberIn(const Request &request, std::string_view name, qint64 fallback, qint64 minimum, qint64 limit)
{
    const auto text = request.query(name);
    if (!text)
        return fallback;
    bool isNumber = false;
    const qint64 number = text->toLongLong(&isNumber);
    if (!isNumber || number < minimum || number > limit)
        return fail(ErrorCode::InvalidInput,
                    userText("nodes.parameterOutOfRange", QStringLiteral("%1 is \"%2\", expected a number from %3 to %4"), name, *text,
                             minimum, limit));
    return number;
}

} // namespace mdash
