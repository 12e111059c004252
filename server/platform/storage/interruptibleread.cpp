#include "platform/storage/interruptibleread.h"

#include "base/computation.h"

#include <cerrno>
#include <poll.h>

namespace mdash {
namespace {

constinit thread_local InterruptibleRead *readOfThread = nullptr;

} // namespace

InterruptibleRead::InterruptibleRead(bool isAllowed) : m_outer(readOfThread)
{
    readOfThread = isAllowed && Computation::current() ? this : nullptr;
}

InterruptibleRead::~InterruptibleRead()
{
    readOfThread = m_outer;
}

bool InterruptibleRead::shouldGiveUp()
{
    if (!readOfThread || Computation::withinLimits())
        return false;
    readOfThread->m_wasGivenUp = true;
    return true;
}

int awaitDatabaseSocket(int socket, short events, int timeoutMs)
{
    constexpr int sliceMs = 250; // giving up costs a new connection, so a quicker statement is left to finish
    pollfd wanted{socket, events, 0};
    for (int left = timeoutMs;;) {
        const bool isLastSlice = !readOfThread || (left >= 0 && left <= sliceMs);
        const int ready = poll(&wanted, 1, isLastSlice ? left : sliceMs);
        if (ready < 0 && errno == EINTR)
            continue;
        if (ready != 0 || isLastSlice || InterruptibleRead::shouldGiveUp())
            return ready;
        if (left > 0)
            left -= sliceMs;
    }
}

} // namespace mdash
