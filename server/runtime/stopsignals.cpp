#include "runtime/stopsignals.h"

#include <QSocketNotifier>

#include <csignal>
#include <fcntl.h>
#include <unistd.h>

namespace mdash {

namespace {

// A signal handler can reach nothing else.
int pipeEnds[2] = {-1, -1};
enum Phase { Starting, Watching, Told, RunningCommand };
volatile std::sig_atomic_t phase = Starting;

void onStopSignal(int signal)
{
    if (phase == Told && signal == SIGHUP)
        return; // the terminal and its shell both send one
    if (phase != Watching)
        _exit(phase == RunningCommand ? 128 + signal : 0);
    phase = Told;
    const char byte = 0;
    [[maybe_unused]] const auto written = write(pipeEnds[1], &byte, 1);
}

/// Without SIGHUP where nohup made the process deaf to it.
std::vector<int> heededSignals()
{
    struct sigaction present{};
    sigaction(SIGHUP, nullptr, &present);
    std::vector<int> heeded{SIGTERM, SIGINT};
    if (present.sa_handler != SIG_IGN)
        heeded.push_back(SIGHUP);
    return heeded;
}

} // namespace

StopSignals::StopSignals()
{
    if (pipe2(pipeEnds, O_CLOEXEC | O_NONBLOCK) != 0)
        return;
    struct sigaction action{};
    action.sa_handler = onStopSignal;
    action.sa_flags = SA_RESTART;
    for (const int signal : heededSignals())
        sigaction(signal, &action, nullptr);
    std::signal(SIGPIPE, SIG_IGN);
    m_notifier = std::make_unique<QSocketNotifier>(pipeEnds[0], QSocketNotifier::Read);
    connect(m_notifier.get(), &QSocketNotifier::activated, this, [this] {
        char byte = 0;
        if (read(pipeEnds[0], &byte, 1) == 1)
            Q_EMIT stopRequested();
    });
}

StopSignals::~StopSignals()
{
    for (const int signal : heededSignals())
        std::signal(signal, SIG_DFL);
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

void StopSignals::treatAsFailure()
{
    phase = RunningCommand;
}

void StopSignals::watch()
{
    phase = Watching;
}

} // namespace mdash
