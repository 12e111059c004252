#include "features/datasources/queries/cellformats.h"

#include "api/codec/bodyreader.h"
#include "base/gotimelayout.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/queryzone.h"
#include "features/datasources/queries/sql/sqlrows.h"
#include "frames/numbertext.h"

#include <QRegularExpression>

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::optional<std::int64_t> timeInKnownLayout(const std::string &text, CellFormats::DateOrder order)
{
    const bool isDayFirst = order == CellFormats::DateOrder::DayFirst;
    const std::string withSlashes = isDayFirst ? "2/1/" : "1/2/", withDots = order == CellFormats::DateOrder::MonthFirst ? "1.2." : "2.1.";
    for (const std::string &date : std::initializer_list<std::string>{
             "2006-1-2", "2006/1/2", withSlashes + "2006", withDots + "2006", "Mon, 2 Jan 2006", "2006-01", "2006/01", "2006", "2006.1.2",
             isDayFirst ? "2-1-2006" : "1-2-2006", withSlashes + "06", withDots + "06", "2 Jan 2006", "2 January 2006", "2-Jan-2006",
             "2-Jan-06", "Jan 2, 2006", "January 2, 2006"}) {
        for (const char *clock :
             {"", " 15:04", " 15:04:05", "T15:04:05", " 15:04:05 -07:00", " 15:04:05 -0700", " 15:04:05 UTC", " 15:04:05 GMT",
              " 3:04:05 PM", " 3:04 PM", " 15:04:05 -0700 UTC", ", 15:04", ", 15:04:05", ", 3:04:05 PM"}) {
            if (const auto time = tmpl::parseTime(text, date + clock))
                return time->millis;
        }
    }
    return std::nullopt;
}

/// Removes a currency symbol and the dash of a whole price, as in `12,-`, and writes the other forms of a negative number with a hyphen in
/// front.
QString withPlainSign(QString text)
{
    static const QRegularExpression currency(uR"(^([-+(]?)\p{Sc}\h*|\h*\p{Sc}(?=\)?$))"_s), noCents(uR"((?<=\d)[.,][-\x{2013}]+$)"_s),
        negative(uR"(^\((\d[\d.,\h\x27]*)\)$|^(\d[\d.,\h\x27]*)-$)"_s);
    if (text.isEmpty() || (text.front().isDigit() && text.back().isDigit()))
        return text;
    return text.trimmed().replace(u'\u2212', u'-').replace(currency, u"\\1"_s).remove(noCents).replace(negative, u"-\\1\\2"_s);
}

} // namespace

Result<CellFormats> CellFormats::of(const JsonValue &model, bool isLenient, ModelReader &reader)
{
    const std::string_view mark = reader.choice("decimalMark", model["decimalMark"], {".", ","});
    const std::string_view order = reader.choice("dateOrder", model["dateOrder"], {"dmy", "mdy"});
    QTimeZone zone = TRY(zoneOfQuery(model, isLenient));
    return CellFormats{mark.empty()  ? DecimalMark::Unknown
                       : mark == "." ? DecimalMark::Point
                                     : DecimalMark::Comma,
                       order.empty()    ? DateOrder::Unknown
                       : order == "dmy" ? DateOrder::DayFirst
                                        : DateOrder::MonthFirst,
                       std::move(zone), isLenient};
}

CellFormats::DecimalMark CellFormats::decimalMarkShownBy(const Texts &cells) const
{
    const CellFormats point{.decimalMark = DecimalMark::Point, .isLenient = isLenient},
        comma{.decimalMark = DecimalMark::Comma, .isLenient = isLenient};
    DecimalMark shown = DecimalMark::Unknown;
    for (const std::string_view cell : cells) {
        if (cell.find_first_of(".,") == cell.npos)
            continue;
        const bool fitsPoint = point.number(cell).has_value(), fitsComma = comma.number(cell).has_value();
        if (fitsPoint && !fitsComma)
            return DecimalMark::Point;
        if (fitsComma && !fitsPoint)
            shown = DecimalMark::Comma;
    }
    return shown;
}

std::optional<std::size_t> CellFormats::settleDecimalMark(const Texts &cells)
{
    if (decimalMark == DecimalMark::Unknown)
        decimalMark = decimalMarkShownBy(cells);
    if (decimalMark != DecimalMark::Unknown)
        return std::nullopt;
    const auto has = [](std::string_view cell, std::string_view part) { return cell.find(part) != cell.npos; };
    if (hasSemicolons && std::ranges::any_of(cells, [&](std::string_view cell) { return has(cell, ","); }))
        decimalMark = DecimalMark::Comma;
    else if (isLenient)
        decimalMark = DecimalMark::Point;
    const auto doubtful = std::ranges::find_if(cells, [&](std::string_view cell) {
        return (has(cell, ",") || (has(cell, ".") && (hasSemicolons || has(cell, "€")))) && number(cell);
    });
    return doubtful == cells.end() ? std::nullopt : std::optional<std::size_t>(doubtful - cells.begin());
}

std::optional<double> CellFormats::number(std::string_view text) const
{
    static const QRegularExpression withPoint(
        uR"(^([-+]?(?:[1-9]\d?(?:,\d\d)+,\d{3}|[1-9]\d{0,2}(?:[,\h\x27\x{2019}]\d{3})+|\d*))(?:\.(\d+))?((?:[eE][-+]?\d+)?)(.*)$)"_s),
        withComma(uR"(^([-+]?(?:[1-9]\d{0,2}(?:[.\h\x27\x{2019}]\d{3})+|\d*))(?:,(\d+))?((?:[eE][-+]?\d+)?)(.*)$)"_s),
        grouping(uR"([^-\d])"_s), changesNumber(uR"(^([-.,:/\h\x27\p{Sc}]?\d|[KGT]$|\h*(k|M|Mio|Mrd|bn)\.?$)|\h\d|-$)"_s);
    text = trimmed(text);
    if (const auto plain = decimalMark == DecimalMark::Comma ? std::nullopt : numberInText(trimmed(text, "+")))
        return plain;
    const QRegularExpressionMatch parts = (decimalMark == DecimalMark::Comma ? withComma : withPoint).match(withPlainSign(fromUtf8(text)));
    const QString whole = parts.captured(1).remove(grouping), rest = parts.captured(4);
    const bool isAmbiguous = decimalMark == DecimalMark::Unknown && parts.captured(1).contains(u',');
    if (isAmbiguous || (isLenient ? rest.contains(changesNumber) : !rest.isEmpty()))
        return std::nullopt;
    return numberInText(QString(whole + (parts.hasCaptured(2) ? u'.' + parts.captured(2) : QString()) + parts.captured(3)).toStdString());
}

std::optional<std::size_t> CellFormats::settleDateOrder(const Texts &cells)
{
    static const QRegularExpression date(uR"(^\s*(\d\d?)[/-](\d\d?)[/-]\d\d)"_s);
    std::optional<std::size_t> ambiguous;
    for (std::size_t i = 0; i < cells.size() && dateOrder == DateOrder::Unknown; ++i) {
        const QRegularExpressionMatch parts = date.match(fromUtf8(cells[i]));
        const int first = parts.captured(1).toInt(), second = parts.captured(2).toInt();
        if (first > 12 || second > 12)
            dateOrder = first > 12 ? DateOrder::DayFirst : DateOrder::MonthFirst;
        else if (first != second && !ambiguous)
            ambiguous = i;
    }
    return dateOrder == DateOrder::Unknown ? ambiguous : std::nullopt;
}

std::optional<std::int64_t> CellFormats::time(const std::string &text, const std::string &layout) const
{
    static const QRegularExpression offset(uR"(:\d\d[\d.,]*\s*([zZ]|UTC|GMT|[-+]\d\d))"_s), zoneInLayout(u"[-Z]07|MST"_s);
    static const QRegularExpression unknownZone(uR"(\b(?!UTC|GMT)[A-Z]{2,4}T\b)"_s); // such as CST, which several zones use
    if (layout.find("MST") != std::string::npos && layout.find("07") == std::string::npos && fromUtf8(text).contains(unknownZone))
        return std::nullopt;
    const auto inLayout = layout.empty() ? std::nullopt : tmpl::parseTime(text, layout);
    auto millis = inLayout ? inLayout->millis : text.size() >= 8 && text[4] == '-' ? parseSqlTime(text) : std::nullopt;
    if (!millis)
        millis = timeInKnownLayout(text, dateOrder);
    const bool hasZoneOfLayout = inLayout && fromUtf8(layout).contains(zoneInLayout);
    return millis && zone != QTimeZone::utc() && !hasZoneOfLayout && !fromUtf8(text).contains(offset) ? fromWallClock(*millis, zone)
                                                                                                      : millis;
}

} // namespace mdash
