#include "platform/feature/recentlog.h"

#include <QDateTime>

#include <algorithm>

namespace mdash {

RecentLog &RecentLog::ofProcess()
{
    static auto *const log = new RecentLog; // never deleted: libraries log until the process has ended
    return *log;
}

void RecentLog::add(LogLevel level, const char *logger, const QString &message)
{
    constexpr std::size_t mostLines = 1'000;
    constexpr qsizetype longest = 1'000;
    // Half of a secret would not be recognised as one.
    const QString kept = message.size() <= longest ? message : message.left(message.lastIndexOf(u' ', longest) + 1) + u'…';
    Line line{0, QDateTime::currentMSecsSinceEpoch(), level, logger, kept.toUtf8()};
    line.message.squeeze();
    const std::lock_guard lock(m_mutex);
    line.number = m_newest = std::max(m_newest + 1, line.time * 1'000);
    auto &lines = level < LogLevel::Warn ? m_chatter : m_trouble;
    if (lines.size() == mostLines)
        lines.pop_front();
    lines.push_back(std::move(line));
}

std::vector<RecentLog::Line> RecentLog::after(qint64 number, LogLevel least) const
{
    std::vector<Line> found;
    {
        const std::lock_guard lock(m_mutex);
        for (const auto *lines : {&m_chatter, &m_trouble})
            std::ranges::copy_if(*lines, std::back_inserter(found),
                                 [&](const Line &one) { return one.number > number && one.level >= least; });
    }
    std::ranges::sort(found, {}, &Line::number);
    return found;
}

} // namespace mdash
