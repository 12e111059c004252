#include "features/datasources/queries/cellformats.h"

#include "api/codec/bodyreader.h"
#include "base/computation.h"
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

/// The mark after the first number of a date such as 14/3/26 or 14.03.2026, whose order is open. Zero for other texts.
char markOfLocalDate(std::string_view text)
{
    const std::size_t digits = text.find_first_not_of("0123456789");
    const bool isLocal = (digits == 1 || digits == 2) && text.find_first_of("/-.") == digits;
    return isLocal && text.find_first_of("0123456789", digits) == digits + 1 ? text[digits] : '\0';
}

/// Go's layout, or empty.
std::string layoutOfDate(std::string_view text, CellFormats::DateOrder order)
{
    using enum CellFormats::DateOrder;
    if (const char mark = markOfLocalDate(text)) {
        const std::string year = text.size() - text.rfind(mark) > 3 ? "2006" : "06";
        std::string layout = order == YearFirst ? "06/1/2" : (order == DayFirst ? "2/1/" : "1/2/") + year;
        std::ranges::replace(layout, '/', mark);
        return layout;
    }
    for (const std::string_view layout : {"2006-1-2", "2006/1/2", "2006.1.2", "2006-01", "2006/01", "2006", "Mon, 2 Jan 2006", "2 Jan 2006",
                                          "2 January 2006", "2-Jan-2006", "2-Jan-06", "Jan 2, 2006", "January 2, 2006"}) {
        // Comparing is faster than parsing, and a column can have millions of texts that are no dates.
        const auto isInBothOrNeither = [&](char mark) { return (layout.find(mark) == layout.npos) == (text.find(mark) == text.npos); };
        if (std::ranges::all_of(std::string_view(",-/. "), isInBothOrNeither) && tmpl::parseTime(text, layout))
            return std::string(layout);
    }
    return {};
}

std::optional<std::int64_t> timeInKnownLayout(std::string_view text, CellFormats::DateOrder order)
{
    checkpoint();
    const std::size_t colon = text.find(':');
    const std::size_t dateLength = colon == text.npos ? colon : text.find_last_not_of(", T", text.find_last_of(" T", colon)) + 1;
    const std::string date = layoutOfDate(text.substr(0, dateLength), order);
    if (date.empty() || !tmpl::parseTime(text.substr(0, dateLength), date))
        return std::nullopt;
    for (const char *clock : {"", " 15:04", " 15:04:05", "T15:04:05", " 15:04:05 -07:00", " 15:04:05 -0700", " 15:04:05 UTC",
                              " 15:04:05 GMT", " 3:04:05 PM", " 3:04 PM", " 15:04:05 -0700 UTC", ", 15:04", ", 15:04:05", ", 3:04:05 PM"}) {
        if (const auto time = tmpl::parseTime(text, date + clock))
            return time->millis;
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
    const std::string_view order = reader.choice("dateOrder", model["dateOrder"], {"dmy", "mdy", "ymd"});
    QTimeZone zone = TRY(zoneOfQuery(model, isLenient));
    const bool isZoneInDoubt = !isLenient && model["timeZone"].string().empty() && !model[viewerZoneMember].string().empty();
    return CellFormats{mark.empty()  ? DecimalMark::Unknown
                       : mark == "." ? DecimalMark::Point
                                     : DecimalMark::Comma,
                       order.empty()    ? DateOrder::Unknown
                       : order == "dmy" ? DateOrder::DayFirst
                       : order == "mdy" ? DateOrder::MonthFirst
                                        : DateOrder::YearFirst,
                       std::move(zone), isLenient, isZoneInDoubt};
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

void CellFormats::noteDecimalMark(const Texts &cells)
{
    const DecimalMark shown = decimalMark == DecimalMark::Unknown ? decimalMarkShownBy(cells) : decimalMark;
    hasPoints |= shown == DecimalMark::Point;
    hasCommas |= shown == DecimalMark::Comma;
}

std::optional<std::size_t> CellFormats::settleDecimalMark(const Texts &cells)
{
    if (decimalMark == DecimalMark::Unknown)
        decimalMark = decimalMarkShownBy(cells);
    if (decimalMark != DecimalMark::Unknown)
        return std::nullopt;
    const auto has = [](std::string_view cell, std::string_view part) { return cell.find(part) != cell.npos; };
    if (hasPoints != hasCommas) {
        decimalMark = hasPoints ? DecimalMark::Point : DecimalMark::Comma;
        if (hasPoints || separator == ';' || separator == '\t') // elsewhere, "1,2" may be a list
            return std::nullopt;
    } else if (separator == ';' && std::ranges::any_of(cells, [&](std::string_view cell) { return has(cell, ","); })) {
        decimalMark = DecimalMark::Comma;
    } else if (isLenient) {
        decimalMark = DecimalMark::Point;
    }
    const bool isPointInDoubt = separator == ';' || hasCommas || mayHaveCommas;
    const auto doubtful = std::ranges::find_if(cells, [&](std::string_view cell) {
        return (has(cell, ",") || (has(cell, ".") && (isPointInDoubt || has(cell, "€")))) && number(cell);
    });
    return doubtful == cells.end() ? std::nullopt : std::optional<std::size_t>(doubtful - cells.begin());
}

std::optional<double> CellFormats::number(std::string_view text) const
{
    static const QRegularExpression withPoint(
        uR"(^([-+]?(?:[1-9]\d?(?:,\d\d)+,\d{3}|[1-9]\d{0,2}(?:[,\h\x27\x{2019}]\d{3})+|\d*))(?:\.(\d+))?((?:[eE][-+]?\d+)?)(.*)$)"_s),
        withComma(uR"(^([-+]?(?:[1-9]\d{0,2}(?:[.\h\x27\x{2019}]\d{3})+|\d*))(?:,(\d+))?((?:[eE][-+]?\d+)?)(.*)$)"_s),
        grouping(uR"([^-\d])"_s), changesNumber(uR"(^([-.,:/\h\x27\p{Sc}]?\d|[KGT]$|\h*(k|M|Mio|Mrd|bn)\.?$)|\h\d|-$)"_s);
    checkpoint();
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
    if (dateOrder != DateOrder::Unknown)
        return std::nullopt;
    std::vector orders{DateOrder::MonthFirst, DateOrder::DayFirst, DateOrder::YearFirst}; // that fit all dates so far
    const auto read = [&cells](std::size_t i, DateOrder order) {
        const char mark = markOfLocalDate(trimmed(cells[i]));
        return mark == 0 || (mark == '.' && order == DateOrder::MonthFirst) ? std::nullopt : timeInKnownLayout(trimmed(cells[i]), order);
    };
    for (std::size_t i = 0; i < cells.size() && orders.size() > 1; ++i) {
        const auto fails = [&](DateOrder order) { return !read(i, order); };
        if (!std::ranges::all_of(orders, fails))
            std::erase_if(orders, fails);
    }
    dateOrder = orders.front();
    for (std::size_t i = 0; i < cells.size() && orders.size() > 1; ++i) {
        if (const auto time = read(i, dateOrder);
            time && std::ranges::any_of(orders, [&](DateOrder each) { return read(i, each) != time; }))
            return i;
    }
    return std::nullopt;
}

bool namesItsZone(const std::string &text, const std::string &layout)
{
    static const QRegularExpression offset(uR"(:\d\d[\d.,]*\s*([zZ]|UTC|GMT|[-+]\d\d))"_s), zoneInLayout(u"[-Z]07|MST"_s);
    return fromUtf8(text).contains(offset) || (fromUtf8(layout).contains(zoneInLayout) && tmpl::parseTime(text, layout));
}

std::optional<std::int64_t> CellFormats::time(const std::string &text, const std::string &layout) const
{
    static const QRegularExpression unknownZone(uR"(\b(?!UTC|GMT)[A-Z]{2,4}T\b)"_s); // such as CST, which several zones use
    if (layout.find("MST") != std::string::npos && layout.find("07") == std::string::npos && fromUtf8(text).contains(unknownZone))
        return std::nullopt;
    const auto inLayout = layout.empty() ? std::nullopt : tmpl::parseTime(text, layout);
    auto millis = inLayout ? inLayout->millis : text.size() >= 8 && text[4] == '-' ? parseSqlTime(text) : std::nullopt;
    if (!millis)
        millis = timeInKnownLayout(text, dateOrder);
    return millis && zone != QTimeZone::utc() && !namesItsZone(text, layout) ? fromWallClock(*millis, zone) : millis;
}

} // namespace mdash
