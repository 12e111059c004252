#pragma once

#include "base/clock.h"
#include "base/json.h"

#include <QString>

#include <optional>
#include <string>

namespace mdash {

/// How long ago in the largest whole unit: "2 years", "1 day", "< 1 minute".
[[nodiscard]] std::string ageText(Millis age);

/// When somebody was last seen, and how long ago that is.
struct LastSeen
{
    QString at, age;
};
/// Who was never seen shows as ten years ago, as clients expect.
[[nodiscard]] LastSeen lastSeenOf(std::optional<qint64> seenAt, TimePoint now);
/// The members `lastSeenAt` and `lastSeenAtAge`.
void writeLastSeen(JsonWriter &json, std::optional<qint64> seenAt, TimePoint now);

} // namespace mdash
