#include "runtime/stopsignals.h"

#include "runtime/log.h"

#include <QSocketNotifier>

#include <atomic>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <unistd.h>

namespace mdash {

namespace {

// A signal handler can reach nothing else.
int pipeEnds[2] = {-1, -1};
enum Phase { Starting, Watching, Told, RunningCommand };
std::atomic<Phase> phase = Starting; // the handler may run on any thread
bool stopsOnHangup = false; // set before the handler
enum Message : char { Stop, ReopenLog };

void onSignal(int signal)
{
    const Message message = signal == SIGHUP && !stopsOnHangup ? ReopenLog : Stop;
    if (message == Stop) {
        if (phase == Told && signal == SIGHUP)
            return; // the terminal and its shell both send one
        if (phase != Watching)
            _exit(phase == RunningCommand ? 128 + signal : 0);
        phase = Told;
    }
    const int interruptedErrno = errno;
    [[maybe_unused]] const auto written = write(pipeEnds[1], &message, 1);
    errno = interruptedErrno;
}

/// Whether the process has a terminal, and was not started with nohup.
bool endsWithTerminal()
{
    struct sigaction present{};
    sigaction(SIGHUP, nullptr, &present);
    const int terminal = open("/dev/tty", O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    return terminal >= 0 && close(terminal) == 0 && present.sa_handler != SIG_IGN;
}

} // namespace

StopSignals::StopSignals()
{
    if (pipe2(pipeEnds, O_CLOEXEC | O_NONBLOCK) != 0)
        return;
    stopsOnHangup = endsWithTerminal();
    struct sigaction action{};
    action.sa_handler = onSignal;
    action.sa_flags = SA_RESTART;
    for (const int signal : {SIGTERM, SIGINT, SIGHUP})
        sigaction(signal, &action, nullptr);
    std::signal(SIGPIPE, SIG_IGN);
    m_notifier = std::make_unique<QSocketNotifier>(pipeEnds[0], QSocketNotifier::Read);
    connect(m_notifier.get(), &QSocketNotifier::activated, this, [this] {
        Message message = Stop;
        if (read(pipeEnds[0], &message, 1) != 1)
            return;
        if (message == ReopenLog)
            reopenLog();
        else
            Q_EMIT stopRequested();
    });
}

StopSignals::~StopSignals()
{
    for (const int signal : {SIGTERM, SIGINT})
        std::signal(signal, SIG_DFL);
    releaseHangup();
    m_notifier.reset();
    close(pipeEnds[0]);
    close(pipeEnds[1]);
}

bool StopSignals::unwatch()
{
    if (phase == Told)
        return false;
    phase = Starting;
    return true;
}

void StopSignals::releaseHangup()
{
    std::signal(SIGHUP, stopsOnHangup ? SIG_DFL : SIG_IGN);
}

void StopSignals::treatAsFailure()
{
    phase = RunningCommand;
}

void StopSignals::watch()
{
    phase = Watching;
}

} // namespace mdash
