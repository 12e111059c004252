#include "widgets/chartvalues.h"

#include "base/csvtext.h"

#include "frames/valueformat.h"
#include "models/texts.h"

#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

auto firstPointFrom(const std::vector<QPointF> &points, double time)
{
    return std::ranges::lower_bound(points, time, {}, &QPointF::x);
}

} // namespace

std::optional<QPointF> pointNear(const ChartLine &line, double time)
{
    if (line.points.empty())
        return std::nullopt;
    const auto next = firstPointFrom(line.points, time);
    if (next == line.points.begin())
        return *next;
    return next == line.points.end() || time - (next - 1)->x() < next->x() - time ? *(next - 1) : *next;
}

QString withLocalSeparators(QString text)
{
    static const QRegularExpression number(uR"(^\D*(\d+(?:,\d{3})*(?:\.\d+)?)(?![\d.]))"_s);
    const QRegularExpressionMatch match = number.match(text);
    if (!match.hasMatch())
        return text;
    QStringList parts = match.captured(1).split(u'.');
    parts.first().replace(u',', QLocale().groupSeparator());
    return text.replace(match.capturedStart(1), match.capturedLength(1), parts.join(QLocale().decimalPoint()));
}

QString chartValueText(const ChartContent &content, const ChartLine &line, double value)
{
    const Unit &unit = content.axes.empty() ? content.unit : line.style.unit;
    return std::isfinite(value) ? withLocalSeparators(QString::fromStdString(ValueFormat(unit.id, unit.decimals).format(value).joined()))
                                : u"–"_s;
}

ChartContent partOfChart(const ChartContent &content, const QSet<QString> &hidden, qint64 from, qint64 to)
{
    ChartContent part = content;
    std::erase_if(part.lines, [&hidden](const ChartLine &line) { return hidden.contains(line.name); });
    if (from >= to)
        return part;
    part.from = from;
    part.to = to;
    for (ChartLine &line : part.lines) {
        const auto first = firstPointFrom(line.points, static_cast<double>(from)),
                   last = firstPointFrom(line.points, static_cast<double>(to));
        line.points = std::vector<QPointF>(first == line.points.cbegin() ? first : first - 1, last == line.points.cend() ? last : last + 1);
    }
    return part;
}

QString chartSummary(const ChartContent &content)
{
    QStringList messages{Chart::tr("Chart from %1 to %2.").arg(timeText(content.from), timeText(content.to))};
    for (const ChartLine &line : content.lines) {
        if (messages.size() > 8)
            break;
        double low = NAN, high = NAN, last = NAN;
        for (const QPointF &point : line.points) {
            low = std::fmin(low, point.y());
            high = std::fmax(high, point.y());
            last = std::isnan(point.y()) ? last : point.y();
        }
        messages.append(Chart::tr("%1: lowest %2, highest %3, last %4.")
                            .arg(line.name, chartValueText(content, line, low), chartValueText(content, line, high),
                                 chartValueText(content, line, last)));
    }
    if (const qsizetype more = std::ssize(content.lines) - (messages.size() - 1); more > 0)
        messages.append(Chart::tr("More series: %1.").arg(more));
    return messages.join(u' ');
}

std::map<qint64, std::vector<double>> chartRows(const ChartContent &content)
{
    std::map<qint64, std::vector<double>> rows;
    for (std::size_t column = 0; column < content.lines.size(); ++column) {
        for (const QPointF &point : content.lines[column].points) {
            if (const auto time = static_cast<qint64>(point.x()); time >= content.from && time <= content.to)
                rows.try_emplace(time, content.lines.size(), double{NAN}).first->second.at(column) = point.y();
        }
    }
    return rows;
}

QByteArray chartCsv(const ChartContent &content)
{
    QStringList header{u"time"_s};
    for (const ChartLine &line : content.lines)
        header.append(line.name);
    QString text = csvRowText(header, 1);
    for (const auto &[time, values] : chartRows(content)) {
        QStringList cells{QDateTime::fromMSecsSinceEpoch(time, Qt::UTC).toString(Qt::ISODateWithMs)};
        for (const double value : values)
            cells.append(std::isfinite(value) ? QString::number(value, 'g', QLocale::FloatingPointShortest) : QString());
        text += csvRowText(cells, cells.size());
    }
    return text.toUtf8();
}

} // namespace mdash::console
