#pragma once

#include "base/id.h"

#include <QString>

namespace mdash {

/// The user whom an event of the topic `session` signs out. Not set if it ends only one session or token.
[[nodiscard]] inline UserId signedOutUser(const QString &payload)
{
    return UserId{payload.startsWith(u"user ") ? payload.section(u' ', 1).toLongLong() : 0};
}

} // namespace mdash
