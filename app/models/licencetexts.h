#pragma once

#include "api/licence.h"
#include "models/keyedmodel.h"

namespace mdash::console {

/// How it is with a licence at @p now (epoch ms): a first word, its shape, and how long it holds.
struct LicenceVerdict
{
    State state = State::Unknown;
    QString word;
    QString left; // such as "12 days left"; empty without an end
    QString badge{}; // the same where there is little room
};
[[nodiscard]] LicenceVerdict verdictOn(const LicenceReport &licence, qint64 now);

} // namespace mdash::console
