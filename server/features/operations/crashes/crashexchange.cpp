#include "features/operations/crashes/crashexchange.h"

#include "api/codec/describedjson.h"
#include "base/epochtime.h"
#include "base/try.h"
#include "platform/work/knowncrashes.h"

#include <QFile>
#include <QSaveFile>

namespace mdash {

struct SavedCrashes
{
    qint64 savedAt = 0;
    std::vector<CrashRecord> crashes{};
};

template<>
inline constexpr auto members<SavedCrashes> =
    MemberList{member("savedAt", &SavedCrashes::savedAt), member("crashes", &SavedCrashes::crashes)};

std::vector<Crash> crashesOf(const std::vector<CrashRecord> &records, TimePoint now)
{
    std::vector<Crash> crashes;
    for (const CrashRecord &record : records) {
        if (auto crash = Crash::parse(record.text)) {
            crash->at = now - std::clamp(Millis(record.ageMs), Millis(0), KnownCrashes::retention);
            crash->isLifted = record.isLifted;
            crash->isOwn = record.isOwn;
            crashes.push_back(*std::move(crash));
        }
    }
    return crashes;
}

std::vector<CrashRecord> crashesForPeers(const KnownCrashes &known)
{
    std::vector<CrashRecord> records;
    for (const Crash &crash : known.all()) {
        if (crash.work)
            records.push_back({crash.head(), (known.now() - crash.at).count(), crash.isLifted});
    }
    return records;
}

Result<void> loadCrashes(const QString &file, KnownCrashes &known)
{
    QFile in(file);
    if (!in.open(QIODevice::ReadOnly))
        return in.exists() ? fail(ErrorCode::Internal, in.errorString()) : Result<void>();
    const auto saved = TRY(readResponse<SavedCrashes>(in.readAll().toStdString()));
    known.add(crashesOf(saved.crashes, std::min(known.now(), fromEpochMillis(saved.savedAt))));
    return {};
}

Result<void> saveCrashes(const QString &file, const KnownCrashes &known)
{
    SavedCrashes saved{epochMillisOf(known.now())};
    for (const Crash &crash : known.all())
        saved.crashes.push_back({crash.text, saved.savedAt - epochMillisOf(crash.at), crash.isLifted, crash.isOwn});
    QSaveFile out(file);
    if (!out.open(QIODevice::WriteOnly) || out.write(QByteArray::fromStdString(jsonOf(saved))) < 0 || !out.commit())
        return fail(ErrorCode::Internal, out.errorString());
    return {};
}

} // namespace mdash
