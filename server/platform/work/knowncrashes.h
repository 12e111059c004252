#pragma once

#include "platform/work/crash.h"
#include "platform/work/work.h"

#include <mutex>
#include <vector>

namespace mdash {

/// The messageId of the error for refused work.
inline constexpr QLatin1StringView workRefused{"work.refused"};

struct Refusal
{
    WorkLabel work;
    QStringList crashIds{}; // oldest first
    TimePoint until{};
};

/// The cluster's crashes that this node has heard of, and the refusals that follow from them. Nodes that know the same crashes refuse
/// the same work, in whatever order they learnt of them. Thread-safe.
class KnownCrashes
{
public:
    static constexpr Millis retention = std::chrono::days(7);
    static constexpr std::size_t maxCount = 200;

    explicit KnownCrashes(const Clock &clock) : m_clock(clock) {}

    /// A crash ends the whole process, so the node's own features and those of outage mode share one.
    [[nodiscard]] static KnownCrashes &ofProcess();

    /// Only crashes of this version of the program lead to refusals. Call before add().
    void setVersion(const QString &version);
    /// A crash that is known already keeps its time, and stays lifted.
    void add(const std::vector<Crash> &crashes);
    /// Grows with each change.
    [[nodiscard]] qint64 revision() const { return m_revision; }
    [[nodiscard]] TimePoint now() const { return m_clock.now(); }
    /// Oldest first.
    [[nodiscard]] std::vector<Crash> all() const;
    /// Those in force.
    [[nodiscard]] std::vector<Refusal> refusals() const;
    /// Fails if @p work is refused, with a reason that anybody may see. Lifts the refusals of older versions of its object.
    [[nodiscard]] Result<void> allow(const WorkLabel &work);

private:
    // Call these with the lock held:
    void liftOlderVersions(const WorkLabel &work);
    void updateRefusals();

    const Clock &m_clock;
    std::atomic<qint64> m_revision{0};
    std::atomic<TimePoint> m_refusesUntil{TimePoint()}; // spares a healthy node the lock
    mutable std::mutex m_mutex; // guards the members below
    QString m_version;
    std::vector<Crash> m_crashes;
    std::vector<Refusal> m_refusals; // the latest end first
};

/// contained(), unless the work is refused.
template<class Step>
[[nodiscard]] auto containedUnlessRefused(const WorkLabelPtr &label, Step step) -> decltype(step())
{
    if (auto allowed = KnownCrashes::ofProcess().allow(*label); !allowed)
        return tl::unexpected(std::move(allowed.error()));
    return contained(label, std::move(step));
}

} // namespace mdash
