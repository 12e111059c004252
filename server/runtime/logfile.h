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
    qint64 mostLines = 1'000'000, mostBytes = 1 << 28;
    qint64 keptDays = 7;
};

/// A log that becomes `<path>.<date>.<number>` when it is full or its day is over. Follows a file that logrotate has moved away.
/// Thread-safe.
class LogFile
{
public:
    explicit LogFile(LogFileOptions options) : m_options(std::move(options)), m_file(m_options.path) {}

    /// Fails with a sentence that names the file; the next call tries again.
    Result<void> write(const QByteArray &line, const QDateTime &now);

private:
    bool open(QDate today);
    [[nodiscard]] bool isOpenAtPath() const;
    void rotate(QDate today);

    const LogFileOptions m_options;
    std::mutex m_mutex; // guards the rest
    QFile m_file;
    QDate m_day;
    qint64 m_lines = 0;
};

} // namespace mdash
