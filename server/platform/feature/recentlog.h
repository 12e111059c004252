#pragma once

#include <QString>

#include <array>
#include <deque>
#include <mutex>
#include <vector>

namespace mdash {

enum class LogLevel { Debug, Info, Warn, Error };
inline constexpr std::array logLevelNames{"debug", "info", "warn", "error"};

/// Keeps the latest 1,000 log lines below `warn` and the latest 1,000 at `warn` or above, so that verbose output cannot evict warnings.
/// Thread-safe.
class RecentLog
{
public:
    struct Line
    {
        qint64 number = 0; // at least the µs since 1970, so it also increases across restarts
        qint64 time = 0; // epoch ms
        LogLevel level = LogLevel::Info;
        QByteArray logger, message;
    };

    /// The process-wide instance that the logger writes to.
    [[nodiscard]] static RecentLog &ofProcess();

    /// Truncates @p message to 1,000 characters, at a word boundary.
    void add(LogLevel level, const char *logger, const QString &message);
    /// Oldest first.
    [[nodiscard]] std::vector<Line> after(qint64 number, LogLevel minimum) const;

private:
    mutable std::mutex m_mutex; // guards the members below
    std::deque<Line> m_verboseLines, m_warningLines;
    qint64 m_newest = 0;
};

} // namespace mdash
