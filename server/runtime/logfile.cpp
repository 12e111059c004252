#include "runtime/logfile.h"

#include <QDir>

#include <sys/stat.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<void> LogFile::write(const QByteArray &line, const QDateTime &now)
{
    const std::lock_guard lock(m_mutex);
    if ((isOpenAtPath() || open(now.date())) && m_options.rotates && m_lines > 0) {
        const bool isFull = (m_options.maxLines > 0 && m_lines >= m_options.maxLines) || m_file.size() + line.size() > m_options.maxBytes;
        if (isFull || (m_options.rotatesDaily && m_day != now.date()))
            rotate(now.date());
    }
    if (!m_file.isOpen() || m_file.write(line) != line.size())
        return fail(ErrorCode::Unavailable, u"[paths] logs: %1 cannot be written: %2"_s.arg(m_options.path, m_file.errorString()));
    ++m_lines;
    m_day = now.date();
    return {};
}

void LogFile::close()
{
    const std::lock_guard lock(m_mutex);
    m_file.close();
}

bool LogFile::isOpenAtPath() const
{
    struct stat opened = {}, named = {};
    return m_file.isOpen() && fstat(m_file.handle(), &opened) == 0 && stat(QFile::encodeName(m_options.path).constData(), &named) == 0 &&
           opened.st_ino == named.st_ino;
}

bool LogFile::open(QDate today)
{
    m_file.close();
    const QFileInfo info(m_options.path);
    QDir().mkpath(info.path());
    m_day = info.exists() ? info.lastModified().date() : today;
    m_lines = 0;
    if (QFile before(m_options.path); m_options.rotates && info.isFile() && before.open(QIODevice::ReadOnly)) {
        for (QByteArray part = before.read(1 << 20); !part.isEmpty(); part = before.read(1 << 20))
            m_lines += part.count('\n');
    }
    return m_file.open(QIODevice::Append | QIODevice::Unbuffered, QFile::ReadOwner | QFile::WriteOwner | QFile::ReadGroup);
}

void LogFile::rotate(QDate today)
{
    const QFileInfo info(m_options.path);
    QDir folder = info.dir();
    int last = 0;
    for (const QString &name : folder.entryList({info.fileName() + u".*.*"_s}, QDir::Files)) {
        const QDate day = QDate::fromString(name.section(u'.', -2, -2), Qt::ISODate);
        if (day == m_day)
            last = std::max(last, name.section(u'.', -1).toInt());
        else if (day.isValid() && day.daysTo(today) > m_options.retentionDays)
            folder.remove(name);
    }
    const QString number = QString::number(last + 1).rightJustified(3, u'0');
    if (folder.rename(info.fileName(), u"%1.%2.%3"_s.arg(info.fileName(), m_day.toString(Qt::ISODate), number)))
        open(today);
}

} // namespace mdash
