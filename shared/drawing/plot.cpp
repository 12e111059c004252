#include "drawing/plot.h"

#include "base/utf8.h"
#include "frames/valueformat.h"

#include <QFontMetricsF>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::drawing {
namespace {

constexpr double axisTextSize = 11;

double warped(const view::Scale &scale, double value)
{
    if (scale.kind == "log")
        return std::log(std::max(value, std::numeric_limits<double>::min()));
    return scale.kind == "symlog" ? std::asinh(value / scale.linear.value_or(1)) : value;
}

/// Returns the display unit for values up to @p size, such as GiB or hours. Ticks are round multiples of it.
double countedIn(const Unit &unit, double size)
{
    if (unit.kernel == "binary")
        return std::pow(1024, std::floor(std::log2(std::max(size, 1.0)) / 10));
    for (const double seconds : {86'400, 3'600, 60}) {
        if (const double rung = seconds * 1e9 / unit.scale; unit.kernel == "time" && size >= rung)
            return rung;
    }
    return 1;
}

std::vector<double> roundValues(const view::Axis &axis, double low, double high, int count)
{
    std::vector<double> numbers;
    if (axis.scale.kind == "log") {
        const double base = std::max(axis.scale.base, 2.0);
        const double first = std::floor(std::log(low) / std::log(base) + 1e-9), last = std::log(high) / std::log(base) - 1e-9;
        const double step = std::max(1.0, std::ceil((last - first) / count));
        for (double power = first; numbers.size() < 2 || (power < last + step && std::ssize(numbers) <= count); power += step)
            numbers.push_back(std::pow(base, power));
        return numbers;
    }
    const double unit = countedIn(axis.unit, std::max(-low, high));
    for (const double number : roundNumbers(low / unit, high / unit, count))
        numbers.push_back(number * unit);
    return numbers;
}

QString tickText(const ValueFormat &format, double number)
{
    static const QRegularExpression endingZeros(uR"((?:\.|(\.\d*[1-9]))0+$)"_s);
    const auto [prefix, text, suffix] = format.format(number);
    return fromUtf8(prefix) + fromUtf8(text).replace(endingZeros, u"\\1"_s) + fromUtf8(suffix);
}

/// Labels are exact if three decimals are enough (102.5). Otherwise they have as many decimals as needed to distinguish adjacent ticks.
std::vector<Tick> valueTicks(const QTimeZone &zone, const view::Axis &axis, const std::vector<double> &numbers)
{
    constexpr int maxDecimals = 6;
    const auto formatWith = [&](std::optional<int> decimals) { return ValueFormat(axis.unit.id, decimals, {zone, {}}); };
    const ValueFormat brief = formatWith(3), precise = formatWith(9);
    const bool hasDecimals = axis.unit.kernel != "duration" && axis.unit.kernel != "clock";
    for (int decimals = 0;; ++decimals) {
        const ValueFormat format = formatWith(decimals == 0 ? axis.unit.decimals : decimals);
        std::vector<Tick> ticks;
        for (const double number : numbers) {
            const auto word = axis.words.find(QString::number(number).toStdString());
            const bool isExact = decimals == 0 && hasDecimals && tickText(brief, number) == tickText(precise, number);
            ticks.push_back({number, word != axis.words.end() ? fromUtf8(word->second) : tickText(isExact ? brief : format, number)});
        }
        if (decimals == maxDecimals || std::ranges::adjacent_find(ticks, {}, &Tick::text) == ticks.end())
            return ticks;
    }
}

void drawVerticalAxis(const Canvas &canvas, QRectF &area, const Scale &scale)
{
    const Qt::Edge edge = scale.axis.side == "right" ? Qt::RightEdge : Qt::LeftEdge;
    TextStyle style = axisStyleOf(canvas, scale.axis);
    if (!scale.axis.label.empty()) {
        const QRectF strip = cut(area, edge, axisLine);
        const Clip clip(canvas, strip);
        canvas.painter.translate(strip.bottomLeft());
        canvas.painter.rotate(-90);
        canvas.text({{}, strip.size().transposed()}, scale.axis.label, style);
    }
    double width = 0, last = HUGE_VAL;
    for (const Tick &tick : scale.ticks)
        width = std::max(width, textWidth(tick.text.toStdString(), style));
    const QRectF strip = cut(area, edge, std::min(scale.axis.width.value_or(width), area.width() / 3));
    cut(area, edge, 5);
    canvas.painter.fillRect(cut(area, edge, 1), scale.axis.border ? style.colour : QColor(Qt::transparent));
    style.align = edge == Qt::LeftEdge ? alignedRight : TextStyle().align;
    for (const Tick &tick : scale.ticks) {
        const double y = area.bottom() - scale.share(tick.at) * area.height();
        if (std::abs(y - last) < axisTextSize + 2)
            continue;
        const QString fitting = QFontMetricsF(fontOf(style)).elidedText(tick.text, Qt::ElideMiddle, strip.width());
        canvas.text({strip.left(), y - axisLine / 2, strip.width(), axisLine}, fitting.toStdString(), style);
        last = y;
    }
}

} // namespace

TextStyle axisStyleOf(const Canvas &canvas, const view::Axis &axis)
{
    return {axisTextSize, axis.colour.empty() ? canvas.theme.token("axisText") : canvas.theme.ink(axis.colour), Qt::AlignCenter};
}

Extent &Extent::add(const view::Numbers &numbers)
{
    for (const double number : numbers) {
        if (std::isfinite(number))
            *this = {std::min(low, number), std::max(high, number), number > 0 ? std::min(minPositive, number) : minPositive};
    }
    return *this;
}

double Scale::share(double value) const
{
    const double first = warped(axis.scale, low), part = (warped(axis.scale, value) - first) / (warped(axis.scale, high) - first);
    return std::isnan(part) ? 0 : std::clamp(part, -20.0, 20.0);
}

Scale valueScale(const QTimeZone &zone, const view::Axis &axis, const Extent &extent, double tickCount)
{
    double low = axis.min.value_or(std::min(extent.isEmpty() ? 0 : extent.low, axis.softMin.value_or(HUGE_VAL)));
    double high = axis.max.value_or(std::max(extent.isEmpty() ? 1 : extent.high, axis.softMax.value_or(-HUGE_VAL)));
    if (axis.centreZero) {
        high = std::max(-low, high);
        low = -high;
    }
    if (high <= low) { // centre a flat line
        const double remaining = low == 0 ? 1 : std::abs(low);
        high = low + remaining;
        low -= axis.min || low == 0 ? 0 : remaining;
    }
    if (axis.scale.kind == "log" && low <= 0) {
        low = std::isfinite(extent.minPositive) ? extent.minPositive : 1;
        high = std::max(high, 2 * low);
    }
    std::vector<double> numbers = roundValues(axis, low, high, std::clamp(static_cast<int>(tickCount), 2, 10));
    low = axis.min ? low : numbers.front();
    high = axis.max ? high : numbers.back();
    std::erase_if(numbers, [&](double number) { return std::max(low - number, number - high) > (high - low) * 1e-9; });
    return {low, high, valueTicks(zone, axis, numbers), axis};
}

Scale timeScale(const Canvas &canvas, const view::Range &range, double width)
{
    const auto ticksAtLeast = [&](double apart) {
        return timeTicks(range.from, range.to, std::max(2, static_cast<int>(width / apart)), canvas.zone, canvas.dateFormats);
    };
    constexpr double usualDistance = 75;
    double widest = 0;
    for (const Tick &tick : ticksAtLeast(usualDistance))
        widest = std::max(widest, textWidth(tick.text.toStdString(), {axisTextSize}));
    return {static_cast<double>(range.from), static_cast<double>(range.to),
            ticksAtLeast(widest < usualDistance ? usualDistance : 1.5 * widest)};
}

Scale bandScale(const std::vector<std::string> &names, bool isReversed)
{
    Scale scale{.high = 0, .axis = {.grid = false}};
    for (const std::string &name : names)
        scale.ticks.push_back({scale.high++ + 0.5, fromUtf8(name)});
    if (isReversed)
        std::swap(scale.low, scale.high);
    return scale;
}

QPointF Plot::at(double across, double up) const
{
    return {box.left() + x.share(across) * box.width(), box.bottom() - y.share(up) * box.height()};
}

QRectF Plot::between(double left, double low, double right, double high) const
{
    return QRectF(at(left, high), at(right, low)).normalized();
}

QRectF drawAxes(const Canvas &canvas, QRectF area, const Scale &x, const std::vector<Scale> &ys)
{
    const TextStyle style = axisStyleOf(canvas, x.axis);
    const QColor grid = canvas.theme.token("gridLine");
    cut(area, Qt::TopEdge, 6);
    canvas.text(cut(area, Qt::BottomEdge, x.axis.label.empty() ? 0 : axisLine), x.axis.label, style);
    QRectF free = cut(area, Qt::BottomEdge, x.axis.side == "hidden" ? 0 : axisLine + 6);
    for (const Scale &y : ys) {
        if (y.axis.side != "hidden")
            drawVerticalAxis(canvas, area, y);
    }
    if (!ys.empty() && ys.front().axis.grid) {
        for (const Tick &tick : ys.front().ticks)
            canvas.painter.fillRect(
                QRectF(area.left(), std::floor(area.bottom() - ys.front().share(tick.at) * area.height()), area.width(), 1), grid);
    }
    if (x.axis.border)
        canvas.painter.fillRect(QRectF(area.left(), area.bottom(), area.width(), 1), style.colour);
    for (const Tick &tick : x.ticks) {
        const double at = area.left() + x.share(tick.at) * area.width();
        const double width = std::min(textWidth(tick.text.toStdString(), style),
                                      x.axis.grid ? area.width() : std::max(70.0, area.width() / static_cast<double>(x.ticks.size()) - 8));
        if (x.axis.grid)
            canvas.painter.fillRect(QRectF(std::floor(at), area.top(), 1, area.height()), grid);
        if (const double left = std::min(at - width / 2, free.right() + 8 - width); left >= free.left()) {
            canvas.text({left, free.top(), width, free.height()}, tick.text.toStdString(), style);
            free.setLeft(left + width + 6);
        }
    }
    return area;
}

} // namespace mdash::drawing
