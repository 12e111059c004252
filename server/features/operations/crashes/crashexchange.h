#pragma once

#include "api/codec/described.h"
#include "base/clock.h"
#include "base/error.h"

namespace mdash {

class KnownCrashes;
struct Crash;

/// A crash in the database, in the data directory or on the way to a peer. It has an age instead of a time, because clocks differ.
struct CrashRecord
{
    QString text;
    qint64 ageMs = 0;
    bool isLifted = false, isOwn = false;
};

template<>
inline constexpr auto members<CrashRecord> = MemberList{member("text", &CrashRecord::text), member("ageMs", &CrashRecord::ageMs),
                                                        sparse("lifted", &CrashRecord::isLifted), sparse("own", &CrashRecord::isOwn)};

/// The ages of @p records are as of @p now.
[[nodiscard]] std::vector<Crash> crashesOf(const std::vector<CrashRecord> &records, TimePoint now);
/// What a peer needs to refuse the same work without the database.
[[nodiscard]] std::vector<CrashRecord> crashesForPeers(const KnownCrashes &known);

/// Adds the crashes that saveCrashes() has written to @p file.
Result<void> loadCrashes(const QString &file, KnownCrashes &known);
Result<void> saveCrashes(const QString &file, const KnownCrashes &known);

} // namespace mdash
