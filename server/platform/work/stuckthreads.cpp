#include "platform/work/stuckthreads.h"

#include <atomic>
#include <mutex>
#include <pthread.h>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct WatchedThread;

std::mutex watchedThreadsMutex;
std::set<WatchedThread *> watchedThreads;
constinit thread_local WatchedThread *watchOfThread = nullptr;

struct WatchedThread
{
    explicit WatchedThread(const char *given) : name(given)
    {
        pthread_getcpuclockid(pthread_self(), &clock);
        const std::lock_guard lock(watchedThreadsMutex);
        watchedThreads.insert(watchOfThread = this);
    }
    ~WatchedThread()
    {
        const std::lock_guard lock(watchedThreadsMutex);
        watchedThreads.erase(std::exchange(watchOfThread, nullptr));
    }
    Q_DISABLE_COPY_MOVE(WatchedThread)

    const QLatin1StringView name;
    clockid_t clock{};
    std::atomic<bool> hasProgressed{true};
    std::chrono::nanoseconds usedAtProgress{}; // guarded by watchedThreadsMutex
    std::mutex labelMutex;
    WorkLabelPtr label;
};

} // namespace

void watchThisThread(const char *name)
{
    thread_local WatchedThread watched(name);
}

void noteThreadProgress()
{
    if (watchOfThread)
        watchOfThread->hasProgressed = true;
}

void noteThreadLabel(const WorkLabelPtr &label)
{
    if (!watchOfThread)
        return;
    const std::lock_guard lock(watchOfThread->labelMutex);
    watchOfThread->label = label;
}

std::optional<QString> findStuckThread(std::chrono::milliseconds limit)
{
    const std::lock_guard lock(watchedThreadsMutex);
    for (WatchedThread *thread : watchedThreads) {
        timespec time{};
        clock_gettime(thread->clock, &time);
        const auto used = std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
        if (thread->hasProgressed.exchange(false))
            thread->usedAtProgress = used;
        if (used - thread->usedAtProgress <= limit)
            continue;
        const std::lock_guard labelLock(thread->labelMutex);
        return thread->label ? u"%1: %2"_s.arg(thread->name, thread->label->description().english()) : QString(thread->name);
    }
    return std::nullopt;
}

} // namespace mdash
