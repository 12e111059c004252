#include "platform/feature/recentlog.h"

#include <QDateTime>

#include <algorithm>

namespace mdash {

RecentLog &RecentLog::ofProcess()
{
    static auto *const log = new RecentLog; // never deleted: libraries log until the process exits
    return *log;
}

void RecentLog::add(LogLevel level, const char *logger, const QString &message)
{
    constexpr std::size_t maxLines = 1'000;
    constexpr qsizetype maxLength = 1'000;
    // Truncates at a space, because a partial secret would escape masking.
    const QString kept = message.size() <= maxLength ? message : message.left(message.lastIndexOf(u' ', maxLength) + 1) + u'…';
    Line line{0, QDateTime::currentMSecsSinceEpoch(), level, logger, kept.toUtf8()};
    line.message.squeeze();
    const std::lock_guard lock(m_mutex);
    line.number = m_newest = std::max(m_newest + 1, line.time * 1'000);
    auto &lines = level < LogLevel::Warn ? m_verboseLines : m_warningLines;
    if (lines.size() == maxLines)
        lines.pop_front();
    lines.push_back(std::move(line));
}

std::vector<RecentLog::Line> RecentLog::after(qint64 number, LogLevel minimum) const
{
    std::vector<Line> found;
    {
        const std::lock_guard lock(m_mutex);
        for (const auto *lines : {&m_verboseLines, &m_warningLines})
            std::ranges::copy_if(*lines, std::back_inserter(found),
                                 [&](const Line &one) { return one.number > number && one.level >= minimum; });
    }
    std::ranges::sort(found, {}, &Line::number);
    return found;
}

} // namespace mdash
