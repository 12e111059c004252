#include "platform/work/knowncrashes.h"

#include "base/timestamp.h"

#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr Millis firstRefusal = std::chrono::minutes(15), longestRefusal = std::chrono::hours(24);
constexpr Millis crashesAddUpFor = std::chrono::hours(48);
constexpr int refusalsOfOneCaller = 3; // then all the caller's work of that kind is refused

/// Empty for work that is never refused.
std::optional<qsizetype> crashesBeforeRefusal(const WorkLabel &work)
{
    switch (work.kind) {
    case WorkKind::Request: return work.variant.empty() ? std::nullopt : std::optional(1);
    case WorkKind::Panel:
    case WorkKind::Preview:
    case WorkKind::Image:
    case WorkKind::Report:
    case WorkKind::DefaultNotification: return 1;
    case WorkKind::Rule:
    case WorkKind::Notification: return 2;
    case WorkKind::Group:
    case WorkKind::Job: break;
    }
    return std::nullopt;
}

/// Equal for work that is refused together. A query that rules share would otherwise crash twice for each of them.
WorkLabel identityOf(const WorkLabel &work)
{
    return work.kind == WorkKind::Rule && !work.part.empty() ? WorkLabel{.kind = work.kind, .orgId = work.orgId, .part = work.part} : work;
}

/// A crash during a refusal happened on a node that had not heard of it yet, so only a later one doubles its length.
Refusal refusalAfter(const WorkLabel &work, const std::vector<const Crash *> &crashes)
{
    Refusal refusal{work};
    Millis length{0};
    TimePoint previous{};
    for (const Crash *crash : crashes) {
        if (crash->at - std::exchange(previous, crash->at) > crashesAddUpFor) {
            refusal.crashIds.clear();
            length = Millis(0);
        }
        refusal.crashIds.append(crash->id);
        if (refusal.crashIds.size() < crashesBeforeRefusal(work))
            continue;
        if (crash->at >= refusal.until)
            length = std::clamp(2 * length, firstRefusal, longestRefusal);
        refusal.until = crash->at + length;
    }
    return refusal;
}

std::vector<Refusal> refusalsAfter(const std::vector<Crash> &crashes, const QString &version)
{
    std::map<WorkLabel, std::vector<const Crash *>> byWork;
    for (const Crash &crash : crashes) {
        if (crash.work && !crash.isLifted && crash.version == version && crashesBeforeRefusal(*crash.work))
            byWork[identityOf(*crash.work)].push_back(&crash);
    }
    std::vector<Refusal> refusals;
    refusals.reserve(byWork.size());
    for (const auto &[work, its] : byWork)
        refusals.push_back(refusalAfter(its.back()->work.value_or(work), its));
    std::ranges::stable_sort(refusals, std::greater(), &Refusal::until);
    return refusals;
}

bool isOfSameCaller(const WorkLabel &a, const WorkLabel &b)
{
    if (a.kind == WorkKind::Request && a.object != b.object)
        return false;
    return !a.caller.empty() && std::tie(a.caller, a.kind, a.orgId, a.isForViewer) == std::tie(b.caller, b.kind, b.orgId, b.isForViewer);
}

} // namespace

KnownCrashes &KnownCrashes::ofProcess()
{
    static const SystemClock clock;
    static KnownCrashes known(clock);
    return known;
}

void KnownCrashes::setVersion(const QString &version)
{
    const std::lock_guard lock(m_mutex);
    m_version = version;
}

void KnownCrashes::add(const std::vector<Crash> &crashes)
{
    const std::lock_guard lock(m_mutex);
    bool hasChanged = false;
    for (const Crash &crash : crashes) {
        const auto known = std::ranges::find(m_crashes, crash.id, &Crash::id);
        if (known == m_crashes.end()) {
            m_crashes.push_back(crash);
        } else if (crash.text.size() > known->text.size() || (crash.isLifted && !known->isLifted)) {
            known->text = std::ranges::max(known->text, crash.text, {}, &QString::size);
            known->isLifted |= crash.isLifted;
        } else {
            continue;
        }
        hasChanged = true;
    }
    if (!hasChanged)
        return;
    std::ranges::sort(m_crashes, {}, [](const Crash &crash) { return std::tie(crash.at, crash.id); });
    m_crashes.erase(m_crashes.begin(), m_crashes.end() - static_cast<std::ptrdiff_t>(std::min(m_crashes.size(), maxCount)));
    updateRefusals();
}

void KnownCrashes::liftOlderVersions(const WorkLabel &work)
{
    if (work.kind == WorkKind::Notification || work.kind == WorkKind::DefaultNotification) // queued ones keep their version
        return;
    QStringList lifted;
    for (const auto &[old, crashIds, until] : m_refusals) {
        if (old.version > 0 && old.version < work.version &&
            std::tie(old.kind, old.orgId, old.object) == std::tie(work.kind, work.orgId, work.object))
            lifted += crashIds;
    }
    if (lifted.isEmpty())
        return;
    for (Crash &crash : m_crashes)
        crash.isLifted |= lifted.contains(crash.id);
    updateRefusals();
}

void KnownCrashes::updateRefusals()
{
    m_refusals = refusalsAfter(m_crashes, m_version);
    m_refusesUntil = m_refusals.empty() ? TimePoint() : m_refusals.front().until;
    ++m_revision;
}

std::vector<Crash> KnownCrashes::all() const
{
    const std::lock_guard lock(m_mutex);
    return {std::ranges::upper_bound(m_crashes, now() - retention, {}, &Crash::at), m_crashes.end()};
}

std::vector<Refusal> KnownCrashes::refusals() const
{
    const std::lock_guard lock(m_mutex);
    return {m_refusals.begin(), std::ranges::lower_bound(m_refusals, now(), std::greater(), &Refusal::until)};
}

Result<void> KnownCrashes::allow(const WorkLabel &work)
{
    const TimePoint time = now();
    if (time >= m_refusesUntil.load())
        return {};
    const std::lock_guard lock(m_mutex);
    liftOlderVersions(work);
    const WorkLabel identity = identityOf(work);
    int ofCaller = 0;
    for (const Refusal &refusal : m_refusals) {
        if (refusal.until <= time)
            break;
        const bool isSame = identityOf(refusal.work) == identity;
        if ((isSame && work.kind == WorkKind::Request) || (isOfSameCaller(refusal.work, work) && ++ofCaller == refusalsOfOneCaller))
            return fail(ErrorCode::Unprocessable,
                        userText("work.refusedForCaller",
                                 u"Refused until %1, because similar requests have crashed a node. A server administrator can lift this"_s,
                                 formatTimestamp(refusal.until)),
                        workRefused);
        if (isSame)
            return fail(
                ErrorCode::Unprocessable,
                userText("work.refused",
                         u"Refused until %1, because it has crashed a node. Change it, or ask a server administrator to lift this"_s,
                         formatTimestamp(refusal.until)),
                workRefused);
    }
    return {};
}

} // namespace mdash
