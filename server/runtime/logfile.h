#pragma once

#include "base/error.h"

#include <QDateTime>
#include <QFile>

#include <mutex>

namespace mdash {

/// `[log.file]`.
struct LogFileOptions
{
    QString path;
    bool rotates = true, rotatesDaily = true;
    qint64 maxLines = 1'000'000, maxBytes = 1 << 28;
    qint64 retentionDays = 7;
};

/// A log file that is rotated to `<path>.<date>.<number>` when it is full or the day ends. Reopens the path if logrotate has moved the
/// file. Thread-safe.
class LogFile
{
public:
    explicit LogFile(LogFileOptions options) : m_options(std::move(options)), m_file(m_options.path) {}

    /// Fails with a message that names the file. The next call retries.
    Result<void> write(const QByteArray &line, const QDateTime &now);
    /// The next write() opens the path again.
    void close();

private:
    bool open(QDate today);
    [[nodiscard]] bool isOpenAtPath() const;
    void rotate(QDate today);

    const LogFileOptions m_options;
    std::mutex m_mutex; // guards the members below
    QFile m_file;
    QDate m_day;
    qint64 m_lines = 0;
};

} // namespace mdash
