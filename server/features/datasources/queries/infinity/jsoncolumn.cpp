#include "features/datasources/queries/infinity/jsoncolumn.h"

#include "api/bodyreader.h"
#include "base/gotimelayout.h"
#include "base/utf8.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/sql/sqlrows.h"
#include "frames/numbertext.h"

#include <QRegularExpression>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

std::optional<double> numberOfJsonCell(const JsonValue &cell, bool isLenient)
{
    if (cell.isNumber())
        return cell.number();
    std::string text(trimmed(cell.string()));
    if (!isLenient)
        return numberInText(trimmed(text, "+"));
    // A comma that does not separate thousands is a decimal comma, which would change the number. So would other separators.
    static const QRegularExpression decimalComma(uR"(\d,(?!\d{3}(\D|$))\d|^-?0,\d|\d[\h\x27]\d{3})"_s);
    if (fromUtf8(text).contains(decimalComma))
        return std::nullopt;
    std::erase(text, ',');
    const double number = leadingNumber(text);
    return std::isfinite(number) ? std::optional(number) : std::nullopt;
}

std::optional<std::int64_t> timeOfJsonText(const std::string &text, const std::string &layout)
{
    if (const auto time = layout.empty() ? std::nullopt : tmpl::parseTime(text, layout))
        return time->millis;
    if (const auto time = text.size() >= 8 && text[4] == '-' ? parseSqlTime(text) : std::nullopt)
        return time;
    const bool isMonthFirst = layout.starts_with('M') || layout.starts_with("01") || layout.starts_with('1');
    for (const std::string date : {"2006-1-2", "2006/1/2", "1/2/2006", "2.1.2006", "Mon, 2 Jan 2006", "2006-01", "2006/01", "2006"}) {
        if (!layout.empty() && layout != "auto" && date == (isMonthFirst ? "2.1.2006" : "1/2/2006"))
            continue; // it would swap the layout's day and month
        for (const char *clock : {"", " 15:04", " 15:04:05", "T15:04:05", " 15:04:05 -07:00", " 15:04:05 -0700", " 15:04:05 UTC",
                                  " 15:04:05 GMT", " 3:04:05 PM"}) {
            if (const auto time = tmpl::parseTime(text, date + clock))
                return time->millis;
        }
    }
    return std::nullopt;
}

std::optional<std::int64_t> timeOfJsonCell(const JsonValue &cell, const JsonColumn &column)
{
    if (column.type == "timestamp")
        return timeOfJsonText(std::string(trimmed(textSetting(cell))), column.timeLayout);
    const double millis = numberOfJsonCell(cell, false).value_or(NAN) * (column.type == "timestamp_epoch_s" ? 1'000 : 1);
    return std::abs(millis) < 8.64e15 ? std::optional<std::int64_t>(std::llround(millis)) : std::nullopt;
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

void addJsonColumn(Frame &frame, const JsonColumn &column, const std::vector<JsonValue> &cells)
{
    Column values(fieldTypeOfJson(column.type, cells));
    const auto append = [&values](const auto &value) { value ? values.append(*value) : values.appendNull(); };
    JsonValue unreadable;
    for (const JsonValue &cell : cells) {
        if (cell.isNull())
            values.appendNull();
        else if (values.type() == FieldType::String)
            values.append(textSetting(cell));
        else if (values.type() == FieldType::Number)
            append(numberOfJsonCell(cell, column.isLenient));
        else if (values.type() == FieldType::Time)
            append(timeOfJsonCell(cell, column));
        else
            append(cell.isNumber() ? cell.number() > 0 : asBoolean(cell));
        if (!unreadable.exists() && values.isNull(values.size() - 1) && !trimmed(textSetting(cell)).empty())
            unreadable = cell;
    }
    if (unreadable.exists())
        frame.meta.notices.push_back(
            {"warning", userText("infinity.unreadable", u"Column %1: values such as %2 are not of type %3, and were left empty."_s,
                                 column.name, shownValue(column.name, unreadable), column.type)});
    if (!cells.empty() && std::ranges::none_of(cells, &JsonValue::exists))
        frame.meta.notices.push_back(
            {"warning", userText("infinity.noMatch", u"The selector \"%1\" matches nothing in the response."_s, column.selector)});
    frame.fields.push_back(plainField(column.name, std::move(values)));
}

Result<JsonDocument> jsonOfText(const std::string &text)
{
    auto document = JsonDocument::parse(text);
    if (!document)
        return fail(ErrorCode::InvalidInput, userText("infinity.notJson", u"The data is not JSON: %1"_s, document.error().detail));
    return document;
}

} // namespace mdash
