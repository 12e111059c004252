#include "platform/work/work.h"

#include "base/computation.h"
#include "platform/work/crashhandler.h"
#include "platform/work/stuckthreads.h"
#include "platform/work/threadkilled.h"

#include <QLoggingCategory>
#include <QUuid>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Q_LOGGING_CATEGORY(lcWork, "mdash.work")

constinit thread_local const Work *workOfThread = nullptr;
std::array<std::atomic<qint64>, workKindNames.size()> workFailures{};

tl::unexpected<Error> reportException(const WorkLabel &label, const char *what)
{
    const QString trace = QUuid::createUuid().toString(QUuid::Id128);
    ++workFailures[static_cast<std::size_t>(label.kind)];
    qCCritical(lcWork) << "work failed"
                       << "work" << label.description().english() << "trace" << qPrintable(trace) << "exception" << QString::fromUtf8(what);
    return fail(ErrorCode::Internal,
                userText("work.failed", u"Internal error. The server's log has the details under the trace id %1"_s, trace), workFailed);
}

} // namespace

class Work::Entered
{
public:
    explicit Entered(const Work &work) : m_outer(workOfThread)
    {
        prepareThreadForCrash();
        enter(&work);
    }
    ~Entered() { enter(m_outer); }
    Q_DISABLE_COPY_MOVE(Entered)

private:
    static void enter(const Work *work)
    {
        workOfThread = work;
        noteThreadLabel(current().m_label);
        MemoryBudget::setCallerOfThread(current().label().caller);
    }

    const Work *const m_outer;
};

Work::Work(WorkLabelPtr label, OnFailure onFailure, Unwanted isUnwanted)
    : m_label(std::move(label)), m_onFailure(std::make_shared<const OnFailure>(std::move(onFailure))), m_isUnwanted(std::move(isUnwanted))
{}

const Work &Work::current()
{
    static const Work none;
    return workOfThread ? *workOfThread : none;
}

const WorkLabel *Work::currentLabel()
{
    return workOfThread ? workOfThread->m_label.get() : nullptr;
}

qint64 Work::failureCount(WorkKind kind)
{
    return workFailures[static_cast<std::size_t>(kind)];
}

const WorkLabel &Work::label() const
{
    static const WorkLabel unnamed{.object = "background"};
    return m_label ? *m_label : unnamed;
}

Work Work::withLabel(WorkLabelPtr label) const
{
    Work part = *this;
    part.m_label = std::move(label);
    return part;
}

Work Work::withFailurePath(OnFailure onFailure, Unwanted isUnwanted) const
{
    return {m_label ? m_label : makeLabel(label()), std::move(onFailure), std::move(isUnwanted)};
}

Result<void> Work::attempt(const std::function<void()> &step) const
{
    try {
        const Entered entered(*this);
        step();
        return {};
    } catch (const LimitReached &limit) {
        if (limit.error.messageId == Computation::tooSlow)
            qCWarning(lcWork) << "work reached its limit of CPU time"
                              << "work" << label().description().english();
        return tl::unexpected(limit.error);
    } catch (const std::exception &error) {
        return reportException(label(), error.what());
    } catch (const ThreadKilled &) {
        throw;
    } catch (...) {
        return reportException(label(), "unknown");
    }
}

void Work::run(const std::function<void()> &step) const
{
    if (!m_label) {
        const Entered entered(*this);
        return step();
    }
    if (const auto ran = attempt(step); !ran && m_onFailure) {
        const Computation withoutLimits({});
        (*m_onFailure)(ran.error());
    }
}

std::function<void()> Work::bind(std::function<void()> step) const
{
    return [work = *this, step = std::move(step)] { work.run(step); };
}

void workFailPoint(FailPoint point)
{
    if (failPointsAreOn)
        static_cast<void>(reachFailPoint(point, Work::current().label().object + '/' + Work::current().label().part));
}

} // namespace mdash
