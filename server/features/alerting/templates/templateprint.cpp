#include "features/alerting/templates/templateprint.h"

#include "base/asciitext.h"
#include "base/gotimelayout.h"
#include "base/json.h"
#include "base/utf8.h"
#include "features/alerting/templates/scalarformat.h"

#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

std::string converted(const Value &value, const Conversion &how, const PrintOptions &printing);

/// `a=b, c=d`
std::string pairsText(const std::vector<Value> &pairs, const PrintOptions &printing)
{
    std::string text;
    for (const Value &each : pairs) {
        if (const Collection *pair = each.collection())
            text += (text.empty() ? "" : ", ") + printed(pair->items.front(), printing) + '=' + printed(pair->items.back(), printing);
    }
    return text;
}

std::string convertedCollection(const Collection &all, const Conversion &how, const PrintOptions &printing)
{
    if (all.kind == Collection::Kind::AlertLabels || all.kind == Collection::Kind::Pairs)
        return formatText(pairsText(all.isList() ? all.items : sortedPairs(all), printing), how);
    if (all.kind == Collection::Kind::Sample)
        return converted(all.items.back(), how, printing);
    const bool isLabels = all.kind == Collection::Kind::RuleLabels;
    std::string text;
    for (std::size_t i = 0; i < all.items.size(); ++i) {
        if (i > 0)
            text += isLabels ? ", " : " ";
        if (all.isMap() || (all.isRecord() && how.has('+')))
            text += all.keys[i] + (isLabels ? '=' : ':');
        text += converted(all.items[i], how, printing);
        checkLength(text);
    }
    if (isLabels)
        return text;
    return all.isRecord() ? '{' + text + '}' : (all.isMap() ? "map[" : "[") + text + ']';
}

std::string converted(const Value &value, const Conversion &how, const PrintOptions &printing)
{
    constexpr std::array types{"<nil>", "bool", "int", "float64", "string", "time.Time", "time.Duration", "interface {}"};
    if (how.verb == 'T')
        return formatText(types.at(value.content.index()), how);
    if (const Collection *all = value.collection())
        return convertedCollection(*all, how, printing);
    if (const auto *whole = value.as<qint64>(); whole && !how.isOneOf("eEfFgG"))
        return !value.name.empty() && how.isOneOf("vsqxX") ? formatText(std::string(value.name), how) : formatInteger(*whole, how);
    if (const auto *duration = value.as<Duration>(); duration && how.verb == 'd')
        return formatInteger(duration->nanos, how);
    if (const auto number = value.as<double>() || how.isOneOf("deEfFgG") ? value.numberInText() : std::nullopt)
        return formatReal(*number, how, printing.hasPlainNumbers);
    std::string text(printing.missing);
    if (const auto *own = value.as<std::string>())
        text = *own;
    else if (const auto *truth = value.as<bool>())
        return formatText(*truth ? "true" : "false", {how.flags, how.width, -1, 't'});
    else if (const auto *time = value.as<Time>())
        text = formatTime(*time, "2006-01-02 15:04:05.999 -0700 MST");
    else if (const auto *duration = value.as<Duration>())
        text = durationText(*duration);
    return formatText(std::move(text), how);
}

void appendConverted(MarkedText &out, const Value &value, const Conversion &how, const PrintOptions &printing)
{
    const std::string text = converted(value, how, printing);
    const auto *own = value.as<std::string>();
    if (how.verb == 'q')
        out.append(text, originsOf(Origin::JsonEncoded));
    else if (own && (own->starts_with(text) || text.starts_with(*own))) // at most cut or padded
        out.append(text, value.origins);
    else
        out.append(text, {});
}

/// Iterates over a format string and its values.
struct FormatCursor
{
    std::string_view rest;
    std::span<const Value> values;
    std::size_t next = 0;

    bool take(char c)
    {
        const bool exists = rest.starts_with(c);
        rest.remove_prefix(exists ? 1 : 0);
        return exists;
    }

    /// Reads `[2]`, which selects the next value.
    void takeIndex()
    {
        if (take('[')) {
            next = static_cast<std::size_t>(std::max(takeDigits(), 1) - 1);
            take(']');
        }
    }

    int takeDigits()
    {
        int number = 0;
        for (; !rest.empty() && rest.front() >= '0' && rest.front() <= '9'; rest.remove_prefix(1))
            number = std::min(number * 10 + (rest.front() - '0'), maxFieldWidth);
        return number;
    }

    /// Reads a width or precision. One that `*` takes from the values may be negative.
    int takeNumber()
    {
        takeIndex();
        if (take('*') && next < values.size())
            return static_cast<int>(std::clamp<qint64>(integerOf(values[next++].number().value_or(0)), -maxFieldWidth, maxFieldWidth));
        return takeDigits();
    }

    /// Reads a conversion after its %. The verb is 0 if the format ends early.
    Conversion takeConversion()
    {
        Conversion how;
        for (; !rest.empty() && std::string_view("+-# 0").find(rest.front()) != std::string_view::npos; rest.remove_prefix(1)) {
            if (!how.has(rest.front()))
                how.flags += rest.front();
        }
        const int width = takeNumber();
        how.width = std::abs(width);
        if (width < 0)
            how.flags += '-';
        if (take('.'))
            how.precision = takeNumber();
        takeIndex();
        how.verb = rest.empty() ? '\0' : rest.front();
        take(how.verb);
        return how;
    }
};

/// The name that Grafana gives the field @p key of a record in JSON.
std::string jsonNameOfField(const std::string &key)
{
    return key == "OrgID" ? "orgId" : lowered(key.substr(0, 1)) + key.substr(1);
}

void appendJson(std::string &out, const Value &value, std::string_view indent, const std::string &margin)
{
    if (const Collection *all = value.collection()) {
        const std::string inner = margin + std::string(indent);
        out += all->isList() ? '[' : '{';
        for (std::size_t i = 0; i < all->items.size(); ++i) {
            out += (i > 0 ? "," : "") + inner;
            if (!all->isList()) {
                const std::string &key = all->keys[i];
                JsonWriter(out).value(all->isRecord() && all->kind != Collection::Kind::Pair ? jsonNameOfField(key) : repairedUtf8(key));
                out += indent.empty() ? ":" : ": ";
            }
            checkLength(out);
            appendJson(out, all->items[i], indent, inner);
        }
        out += (all->items.empty() ? std::string() : margin) + (all->isList() ? ']' : '}');
    } else if (const auto *text = value.as<std::string>()) {
        JsonWriter(out).value(repairedUtf8(*text));
    } else if (const auto *time = value.as<Time>()) {
        JsonWriter(out).value(formatTime(*time, "2006-01-02T15:04:05.999Z07:00"));
    } else if (const auto *duration = value.as<Duration>()) {
        JsonWriter(out).value(duration->nanos);
    } else if (const auto *whole = value.as<qint64>()) {
        JsonWriter(out).value(*whole);
    } else {
        out += std::isfinite(value.number().value_or(0)) ? printed(value, {"null", true}) : "null";
    }
}

} // namespace

void checkLength(const std::string &text)
{
    if (text.size() > maxValueLength)
        throw Failure{.message = userText("templates.stringTooLarge", u"the result is larger than 4 MiB"_s), .isLimit = true};
}

std::string printed(const Value &value, const PrintOptions &printing)
{
    const auto *text = value.as<std::string>();
    return text ? *text : converted(value, {}, printing);
}

MarkedText formatted(const MarkedText &format, std::span<const Value> values, const PrintOptions &printing)
{
    FormatCursor cursor{format.bytes(), values};
    MarkedText text;
    for (std::size_t at = 0; (at = cursor.rest.find('%')) != std::string_view::npos;) {
        const std::size_t from = format.bytes().size() - cursor.rest.size();
        text.append(format, from, at);
        cursor.rest.remove_prefix(at + 1);
        const Conversion how = cursor.takeConversion();
        if (how.verb == '%' || how.verb == '\0')
            text.append(format, from + at, 1);
        else if (cursor.next >= values.size())
            text.append(std::string("%!") + how.verb + "(MISSING)", {});
        else
            appendConverted(text, values[cursor.next++], how, printing);
        checkLength(text.bytes());
    }
    text.append(format, format.bytes().size() - cursor.rest.size());
    return text;
}

std::string jsonOf(const Value &value, std::string_view indent)
{
    std::string text;
    appendJson(text, value, indent, indent.empty() ? "" : "\n");
    return text;
}

} // namespace mdash::tmpl
