#include "features/datasources/queries/infinity/jsoncolumn.h"

#include "api/codec/bodyreader.h"
#include "base/asciitext.h"
#include "base/computation.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/protocolbackend.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/responselimits.h"
#include "features/datasources/queries/sql/sqlrows.h"
#include "frames/numbertext.h"
#include "frames/reducers.h"

#include <QDateTime>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::optional<std::int64_t> timeOfJsonCell(const JsonValue &cell, const JsonColumn &column, const CellFormats &formats)
{
    if (column.type == "timestamp")
        return formats.time(std::string(trimmed(textSetting(cell))), column.timeLayout);
    const double number = cell.isNumber() ? cell.number() : CellFormats().number(cell.string()).value_or(NAN);
    const double millis = number * (column.type == "timestamp_epoch_s" ? 1'000 : 1);
    return std::abs(millis) < 8.64e15 ? std::optional<std::int64_t>(std::llround(millis)) : std::nullopt;
}

UserText cellWasReadAs(const JsonColumn &column, const JsonValue &cell, const QString &value)
{
    return userText("infinity.readAs", u"Column %1: %2 was read as %3."_s, column.name, shownValue(column.name, cell), value);
}

/// A layout that does not fit, such as one in the plugin's other notation, still gives the order.
CellFormats::DateOrder dateOrderOfLayout(const std::string &layout)
{
    using enum CellFormats::DateOrder;
    const std::string lower = lowered(layout);
    if (layout.empty() || layout == "auto" || layout.starts_with("2006") || lower.starts_with("yyyy"))
        return Unknown;
    if (layout.starts_with("06") || lower.starts_with('y'))
        return YearFirst;
    const bool isMonthFirst = layout.starts_with('M') || layout.starts_with("Jan") || layout.starts_with("01") || layout.starts_with('1');
    return isMonthFirst ? MonthFirst : DayFirst;
}

void settleDates(Frame &frame, const JsonColumn &column, const std::vector<JsonValue> &cells, CellFormats &formats)
{
    if (formats.dateOrder == CellFormats::DateOrder::Unknown)
        formats.dateOrder = dateOrderOfLayout(column.timeLayout);
    const auto ambiguous = formats.settleDateOrder(textsOfCells(cells));
    if (const auto time = ambiguous ? timeOfJsonCell(cells[*ambiguous], column, formats) : std::nullopt) {
        const QString date = QDateTime::fromMSecsSinceEpoch(*time, formats.zone).date().toString(Qt::ISODate);
        frame.meta.notices.push_back(
            {"info", cellWasReadAs(column, cells[*ambiguous], date) + u' ' +
                         userText("infinity.dateOrder", u"Set \"Date order\" (dateOrder) in the query to confirm or change that."_s)});
    }
}

void noteTimesWithoutZone(Frame &frame, const JsonColumn &column, const std::vector<JsonValue> &cells, const Column &times)
{
    for (std::size_t row = 0; row < cells.size(); ++row) {
        checkpoint();
        if (!times.isNull(row) && !namesItsZone(textSetting(cells[row]), column.timeLayout))
            return frame.meta.notices.push_back(
                {"info", cellWasReadAs(column, cells[row], u"UTC"_s) + u' ' +
                             userText("infinity.timeZone", u"Set \"Time zone\" (timeZone) in the query to confirm or change that."_s)});
    }
}

UserText decimalMarkHint()
{
    return userText("infinity.decimalMark", u"If the decimal mark is unclear, set \"Decimal mark\" (decimalMark) in the query."_s);
}

/// Says how a cell was read if its decimal mark is unclear, or if the text after its number is left out.
void settleNumbers(Frame &frame, const JsonColumn &column, const std::vector<JsonValue> &cells, CellFormats &formats)
{
    const auto readAs = [&](const JsonValue &cell) {
        return cellWasReadAs(column, cell, QString::number(formats.number(cell.string()).value_or(NAN), 'g', 15));
    };
    if (const auto ambiguous = formats.settleDecimalMark(textsOfCells(cells)))
        frame.meta.notices.push_back({"info", readAs(cells[*ambiguous]) + u' ' + decimalMarkHint()});
    if (!formats.isLenient)
        return;
    const CellFormats strict{.decimalMark = formats.decimalMark};
    const auto isCut = [&](const JsonValue &cell) {
        return cell.isString() && !strict.number(cell.string()) && formats.number(cell.string());
    };
    if (const auto cut = std::ranges::find_if(cells, isCut); cut != cells.end())
        frame.meta.notices.push_back({"info", readAs(*cut)});
}

UserText unreadableCellText(const JsonColumn &column, const JsonValue &cell)
{
    const UserText text = userText("infinity.unreadable", u"Column %1: values such as %2 are not of type %3, and were left empty."_s,
                                   column.name, shownValue(column.name, cell), column.type);
    const auto fits = [&cell](CellFormats::DecimalMark mark) { return CellFormats{.decimalMark = mark}.number(cell.string()); };
    const bool dependsOnMark = column.type == "number" && (fits(CellFormats::DecimalMark::Point) || fits(CellFormats::DecimalMark::Comma));
    return dependsOnMark ? text + u' ' + decimalMarkHint() : text;
}

FieldType fieldTypeOfJson(std::string_view type, const std::vector<JsonValue> &cells)
{
    const auto is = [&](std::string_view name, bool (JsonValue::*test)() const) {
        const auto fits = [test](const JsonValue &cell) { return cell.isNull() || (cell.*test)(); };
        return type.empty() ? std::ranges::any_of(cells, test) && std::ranges::all_of(cells, fits) : type == name;
    };
    using enum FieldType;
    return type.starts_with("timestamp")        ? Time
           : is("number", &JsonValue::isNumber) ? Number
           : is("boolean", &JsonValue::isBool)  ? Boolean
                                                : String;
}

} // namespace

PlainPath readPlainPath(ModelReader &reader, std::string_view name, const JsonValue &value)
{
    const auto path = PlainPath::parse(reader.text(name, value));
    if (!path)
        reader.reject(name, value, userText("expected.plainPath", u"a path of names and indexes, without filters or functions"_s));
    return path.value_or(PlainPath());
}

CellFormats::Texts textsOfCells(const std::vector<JsonValue> &cells)
{
    CellFormats::Texts texts;
    texts.reserve(cells.size());
    for (const JsonValue &cell : cells)
        texts.push_back(cell.string());
    return texts;
}

void addJsonColumn(Frame &frame, const JsonColumn &column, const std::vector<JsonValue> &cells, CellFormats formats)
{
    Column values(fieldTypeOfJson(column.type, cells));
    values.reserve(cells.size());
    if (column.type == "number")
        settleNumbers(frame, column, cells, formats);
    else if (column.type == "timestamp")
        settleDates(frame, column, cells, formats);
    const auto append = [&values](const auto &value) { value ? values.append(*value) : values.appendNull(); };
    JsonValue unreadable;
    for (const JsonValue &cell : cells) {
        checkpoint();
        if (cell.isNull())
            values.appendNull();
        else if (values.type() == FieldType::String)
            values.append(textSetting(cell));
        else if (values.type() == FieldType::Number && cell.isNumber())
            appendNumber(values, exactNumber(cell));
        else if (values.type() == FieldType::Number)
            values.appendNumber(formats.number(cell.string()), cell.string());
        else if (values.type() == FieldType::Time)
            append(timeOfJsonCell(cell, column, formats));
        else
            append(cell.isNumber() ? cell.number() > 0 : asBoolean(cell));
        if (!unreadable.exists() && values.isNull(values.size() - 1) && !trimmed(textSetting(cell)).empty())
            unreadable = cell;
    }
    if (column.type == "timestamp" && formats.isZoneInDoubt)
        noteTimesWithoutZone(frame, column, cells, values);
    if (unreadable.exists())
        frame.meta.notices.push_back({"warning", unreadableCellText(column, unreadable)});
    if (!cells.empty() && std::ranges::none_of(cells, &JsonValue::exists))
        frame.meta.notices.push_back(
            {"warning", userText("infinity.noMatch", u"The selector \"%1\" matches nothing in the response."_s, column.selector)});
    frame.fields.push_back(plainField(column.name, std::move(values)));
}

void markIncompleteForRule(Frame &frame, const DataQuery &query)
{
    const auto warning = std::ranges::find(frame.meta.notices, "warning", &Notice::severity);
    if (needsCompleteResponse(query) && warning != frame.meta.notices.end())
        warning->text = missingDataNotice(warning->text);
}

Result<JsonDocument> jsonOfText(const std::string &text, const MemoryCharge &memory, const JsonLimits &limits)
{
    // The parser reserves fifteen times the text, and touches only what the values need. Measured, half of the allowed size would fail.
    constexpr std::size_t bytesOfValue = 24;
    const auto values = std::ranges::count_if(text, [](char c) { return c == ',' || c == ':' || c == '['; });
    TRY(memory.add(text.size() + bytesOfValue * static_cast<std::size_t>(values)));
    const Computation unmeasured({});
    auto document = JsonDocument::parse(text, limits);
    if (!document)
        return fail(ErrorCode::InvalidInput, userText("infinity.notJson", u"The data is not JSON: %1"_s, document.error().detail));
    return document;
}

} // namespace mdash
