#include "models/texts.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct Texts
{
    Q_DECLARE_TR_FUNCTIONS(Texts)
};

constexpr qint64 second = 1'000, minute = 60 * second, hour = 60 * minute, day = 24 * hour;

} // namespace

QString durationText(qint64 ms)
{
    if (ms < 10 * second)
        return Texts::tr("%1 s").arg(QLocale().toString(static_cast<double>(std::max<qint64>(0, ms)) / 1000, 'f', 1));
    if (ms < minute)
        return Texts::tr("%1 s").arg(ms / second);
    if (ms < hour)
        return Texts::tr("%1 min").arg(ms / minute);
    if (ms < day)
        return Texts::tr("%1 h %2 min").arg(ms / hour).arg(ms % hour / minute);
    return Texts::tr("%1 d %2 h").arg(ms / day).arg(ms % day / hour);
}

QString timeText(qint64 epochMs)
{
    if (epochMs <= 0)
        return u"–"_s;
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(epochMs);
    const bool isToday = time.date() == QDate::currentDate();
    return (isToday ? QString() : dateText(epochMs) + u' ') + time.time().toString(Qt::ISODate);
}

QString dateText(qint64 epochMs)
{
    return epochMs > 0 ? QDateTime::fromMSecsSinceEpoch(epochMs).date().toString(Qt::ISODate) : u"–"_s;
}

QString exactTimeText(qint64 epochMs)
{
    return dateText(epochMs) + QDateTime::fromMSecsSinceEpoch(epochMs).toString(u" HH:mm:ss.zzz t"_s);
}

bool isTimeText(const QString &text)
{
    return text.size() >= 8 && text[text.size() - 3] == u':' && text[text.size() - 6] == u':';
}

QString numberText(std::optional<double> value, int decimals)
{
    return !value || !std::isfinite(*value) ? u"–"_s : QLocale().toString(*value, 'f', decimals);
}

QString signedText(qint64 value)
{
    return value > 0 ? u'+' + QLocale().toString(value) : QLocale().toString(value).replace(u'-', u"−"_s);
}

QString plainTip(const QString &text)
{
    return text.contains(u'<') || text.contains(u'&') ? u"<p style=\"white-space:pre-wrap\">%1</p>"_s.arg(text.toHtmlEscaped()) : text;
}

QString plainCaption(QString text)
{
    return text.replace(u'&', u"&&"_s);
}

} // namespace mdash::console
