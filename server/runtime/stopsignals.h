#pragma once

#include <QObject>

class QSocketNotifier;

namespace mdash {

/// Turns SIGTERM and SIGINT into a Qt signal. The second one, or one before watch(), ends the process at once with status 0. SIGHUP counts
/// as one of them if the process has a terminal and was not started with nohup. Otherwise it reopens the log, as in Grafana. One per
/// process, made before the first thread.
class StopSignals final : public QObject
{
    Q_OBJECT
public:
    StopSignals();
    ~StopSignals() override;

    /// From now on the first signal is reported instead of ending the process.
    void watch();
    /// For another start: a signal ends the process at once again. False, and nothing changes, if one has come.
    [[nodiscard]] bool unwatch();
    /// Before another program is executed: SIGHUP keeps its meaning, also while that program loads.
    void releaseHangup();
    /// For a command: a signal ends the process with 128 plus its number, because the work is incomplete.
    void treatAsFailure();

Q_SIGNALS:
    void stopRequested();

private:
    std::unique_ptr<QSocketNotifier> m_notifier;
};

} // namespace mdash
