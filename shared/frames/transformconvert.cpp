#include "base/computation.h"
#include "frames/fieldnames.h"
#include "frames/numbertext.h"
#include "frames/transformcontext.h"

#include "base/timeformat.h"
#include "base/timerange.h"
#include "base/timezone.h"
#include "base/utf8.h"

#include <QLocale>

#include <algorithm>
#include <cmath>
#include <optional>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Thousands may be set apart by commas.
Reduced numberOf(std::string text)
{
    std::erase(text, ',');
    return text.empty() ? Reduced() : exactNumber(numberOfText(text), text);
}

Column asNumbers(const Column &column)
{
    Column numbers(FieldType::Number);
    for (std::size_t row = 0; row < column.size(); ++row) {
        const bool isText = column.type() == FieldType::String && !column.isNull(row);
        const Reduced number =
            isText ? numberOf(column.strings()[row]) : exactNumber(column.asNumber(row).value_or(NAN), column.digits(row));
        appendNumber(numbers, std::isfinite(numberOfValue(number).value_or(NAN)) ? number : Reduced());
    }
    return numbers;
}

/// The milliseconds that @p text says in a pattern such as DD.MM.YYYY.
std::optional<double> readTime(const std::string &text, std::string_view pattern, const QTimeZone &zone)
{
    if (pattern.empty()) {
        const auto time = parseTime(text, TimePoint{}, zone, RoundTo::Start);
        return time ? std::optional(static_cast<double>(time->time_since_epoch().count())) : std::nullopt;
    }
    QString ours;
    for (const QChar c : fromUtf8(pattern))
        ours += c == u'Y' ? u"y"_s : c == u'D' ? u"d"_s : c == u'S' ? u"z"_s : c == u'A' ? u"AP"_s : c == u'a' ? u"ap"_s : QString(c);
    QDateTime time = QLocale::c().toDateTime(fromUtf8(text), ours);
    time.setTimeZone(zone);
    return time.isValid() ? std::optional(static_cast<double>(time.toMSecsSinceEpoch())) : std::nullopt;
}

/// In the format X numbers are seconds.
Column asTimes(const Column &column, std::string_view format, const QTimeZone &zone)
{
    Column times(FieldType::Time);
    const double unit = format == "X" ? 1000 : 1;
    for (std::size_t row = 0; row < column.size(); ++row) {
        std::optional<double> millis = column.asNumber(row);
        if (millis)
            *millis *= unit;
        else if (column.type() == FieldType::String && !column.isNull(row))
            millis = readTime(column.strings()[row], format, zone);
        if (millis && std::abs(*millis) < 9e15)
            times.append(static_cast<std::int64_t>(*millis));
        else
            times.appendNull();
    }
    return times;
}

Column asTexts(const Column &column, std::string_view format, const QTimeZone &zone)
{
    Column texts(FieldType::String);
    for (std::size_t row = 0; row < column.size(); ++row) {
        if (column.isNull(row) && (column.isAbsent(row) || column.type() == FieldType::Time))
            texts.appendNull();
        else if (column.isNull(row))
            texts.append(std::string("null"));
        else if (column.type() == FieldType::Time)
            texts.append(formatTimePattern(TimePoint(Millis(column.times()[row])), zone, format.empty() ? "YYYY-MM-DDTHH:mm:ssZ" : format));
        else
            texts.append(wordOf(column, row));
    }
    return texts;
}

Column asTruths(const Column &column)
{
    Column truths(FieldType::Boolean);
    for (std::size_t row = 0; row < column.size(); ++row) {
        const std::string word = wordOf(column, row);
        truths.append(!(word.empty() || word == "0" || word == "NaN" || word == "false" || word == "False" || word == "FALSE"));
    }
    return truths;
}

Column converted(const Column &column, std::string_view type, std::string_view format, const QTimeZone &zone)
{
    if (type == "number")
        return asNumbers(column);
    if (type == "time")
        return column.type() == FieldType::Time ? column : asTimes(column, format, zone);
    if (type == "string")
        return asTexts(column, format, zone);
    return type == "boolean" ? asTruths(column) : column;
}

/// Calls @p change for the values of each field that is called @p name.
template<class Change>
void changeFields(Frames &frames, const std::string &name, Change change)
{
    const FieldMatcher matcher = FieldMatcher::ofNames({name});
    const auto names = rememberedNames(frames);
    for (std::size_t i = 0; !name.empty() && i < frames.size(); ++i) {
        for (const std::size_t k : matchingFields(matcher, frames[i], names[i]))
            frames[i].fields[k].values = change(frames[i].fields[k].values);
    }
}

/// Each word with one capital, at its beginning.
QString capitalised(const QString &text, const QString &separator)
{
    QString words;
    for (const QStringView word : text.tokenize(u' ')) {
        checkpoint();
        words += word.left(1).toString().toUpper() + word.mid(1).toString().toLower() + separator;
    }
    return words.chopped(separator.size());
}

QString substringOf(const QString &text, const JsonValue &options)
{
    const auto place = [&](std::string_view name, double fallback) {
        return static_cast<qsizetype>(std::clamp(options[name].number(fallback), 0.0, static_cast<double>(text.size())));
    };
    const auto [begin, end] = std::minmax({place("substringStart", 0), place("substringEnd", static_cast<double>(text.size()))});
    return text.mid(begin, end - begin);
}

QString formatted(const QString &text, std::string_view format, const JsonValue &options)
{
    if (format == "Upper Case")
        return text.toUpper();
    if (format == "Lower Case")
        return text.toLower();
    if (format == "Sentence Case")
        return text.left(1).toUpper() + text.mid(1);
    if (format == "Title Case")
        return capitalised(text, u" "_s);
    if (format == "Pascal Case")
        return capitalised(text, {});
    if (format == "Camel Case")
        return text.left(1).toLower() + capitalised(text, {}).mid(1);
    if (format == "Snake Case")
        return text.toLower().replace(u' ', u'_');
    if (format == "Kebab Case")
        return text.toLower().replace(u' ', u'-');
    if (format == "Trim")
        return text.trimmed();
    return format == "Substring" ? substringOf(text, options) : text;
}

/// The zone that @p options name; that of the dashboard if they name none.
Result<QTimeZone> zoneIn(const JsonValue &options, const TransformContext &context)
{
    const std::string name = context.replaced(options["timezone"]);
    if (name.empty() || name == "browser")
        return context.zone;
    return parseTimeZone(name);
}

} // namespace

Result<Frames> convertFieldType(Frames frames, const TransformContext &context)
{
    for (const JsonValue &conversion : context.options["conversions"].elements()) {
        const auto zone = zoneIn(conversion, context);
        if (!zone)
            return tl::unexpected(zone.error());
        changeFields(frames, context.replaced(conversion["targetField"]), [&](const Column &column) {
            return converted(column, context.replaced(conversion["destinationType"]), context.replaced(conversion["dateFormat"]), *zone);
        });
    }
    return frames;
}

Result<Frames> formatTime(Frames frames, const TransformContext &context)
{
    const std::string format = context.text("outputFormat");
    const auto zone = zoneIn(context.options, context);
    if (!zone)
        return tl::unexpected(zone.error());
    changeFields(frames, context.text("timeField"),
                 [&](const Column &column) { return column.type() == FieldType::Time ? asTexts(column, format, *zone) : column; });
    return frames;
}

Result<Frames> formatString(Frames frames, const TransformContext &context)
{
    const std::string format = context.text("outputFormat", "Upper Case");
    changeFields(frames, context.text("stringField"), [&](const Column &column) {
        if (column.type() != FieldType::String)
            return column;
        Column texts(FieldType::String);
        for (std::size_t row = 0; row < column.size(); ++row) {
            if (column.isNull(row))
                texts.appendNull();
            else
                texts.append(formatted(fromUtf8(column.strings()[row]), format, context.options).toStdString());
        }
        return texts;
    });
    return frames;
}

} // namespace mdash
