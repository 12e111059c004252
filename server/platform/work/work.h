#pragma once

#include "base/failpoint.h"
#include "platform/work/worklabel.h"

#include <atomic>
#include <functional>

namespace mdash {

/// The messageId of the error that an exception becomes. Its text has a trace id and no detail, so anybody may see it.
inline constexpr QLatin1StringView workFailed{"work.failed"};

/// An item of work: its label, and what ends it if one of its steps throws. Pools and whenFinished() pass it on from the thread that
/// posts a step to the thread that runs it. Copies are cheap. See README.md.
class Work
{
public:
    /// Must release all that waits for the item. It runs on the thread of the failed step, and once for each such step. The steps keep it
    /// alive, so it should hold what owns them by a weak pointer.
    using OnFailure = std::function<void(const Error &)>;
    using Unwanted = std::shared_ptr<const std::atomic<bool>>;

    /// No item. Its exceptions are not caught, and its crashes blame nothing.
    Work() = default;
    Work(WorkLabelPtr label, OnFailure onFailure, Unwanted isUnwanted = {});

    /// What this thread is running.
    [[nodiscard]] static const Work &current();
    /// For the signal handler. Null without an item.
    [[nodiscard]] static const WorkLabel *currentLabel();
    /// The exceptions that this process has caught.
    [[nodiscard]] static qint64 failureCount(WorkKind kind);

    [[nodiscard]] explicit operator bool() const { return m_label != nullptr; }
    [[nodiscard]] const WorkLabel &label() const;
    [[nodiscard]] bool isUnwanted() const { return m_isUnwanted && *m_isUnwanted; }
    /// A part of this item, whose failure fails the item.
    [[nodiscard]] Work withLabel(WorkLabelPtr label) const;
    /// A part of this item that fails by itself.
    [[nodiscard]] Work withFailurePath(OnFailure onFailure, Unwanted isUnwanted = {}) const;

    /// Runs a step of the item.
    void run(const std::function<void()> &step) const;
    /// Like run(), but returns the failure instead of taking the failure path.
    [[nodiscard]] Result<void> attempt(const std::function<void()> &step) const;
    /// A function that runs @p step with run(), for threads that do not pass the item on by themselves.
    [[nodiscard]] std::function<void()> bind(std::function<void()> step) const;

private:
    class Entered;

    WorkLabelPtr m_label;
    std::shared_ptr<const OnFailure> m_onFailure;
    Unwanted m_isUnwanted;
};

/// Runs @p step under @p label. Returns its Result, or the error that its exception has become.
template<class Step>
[[nodiscard]] auto contained(WorkLabelPtr label, Step step) -> decltype(step())
{
    std::optional<decltype(step())> result;
    if (auto ran = Work::current().withLabel(std::move(label)).attempt([&] { result.emplace(step()); }); !ran)
        return tl::unexpected(std::move(ran.error()));
    return *std::move(result);
}

/// The same under the current label.
template<class Step>
[[nodiscard]] auto contained(Step step)
{
    return contained(makeLabel(Work::current().label()), std::move(step));
}

/// A fail point that MD_FAILPOINT can restrict to the object of the current label.
void workFailPoint(FailPoint point);

} // namespace mdash
