#pragma once

#include <QString>

#include <array>
#include <deque>
#include <mutex>
#include <vector>

namespace mdash {

enum class LogLevel { Debug, Info, Warn, Error };
inline constexpr std::array logLevelNames{"debug", "info", "warn", "error"};

/// The newest 1,000 lines of the log below `warn`, and the newest 1,000 from there on, so that chatter pushes no warning out. Thread-safe.
class RecentLog
{
public:
    struct Line
    {
        qint64 number = 0; // µs since 1970 or more, so it also grows over restarts
        qint64 time = 0; // epoch ms
        LogLevel level = LogLevel::Info;
        QByteArray logger, message;
    };

    /// That of this process, which the log writes.
    [[nodiscard]] static RecentLog &ofProcess();

    /// Keeps the words of @p message that fit into 1,000 characters.
    void add(LogLevel level, const char *logger, const QString &message);
    /// Oldest first.
    [[nodiscard]] std::vector<Line> after(qint64 number, LogLevel least) const;

private:
    mutable std::mutex m_mutex; // guards what follows
    std::deque<Line> m_chatter, m_trouble;
    qint64 m_newest = 0;
};

} // namespace mdash
