#include "features/alerting/templates/templateprint.h"

#include "base/asciitext.h"
#include "base/json.h"
#include "base/utf8.h"

#include <charconv>
#include <cmath>

namespace mdash::tmpl {

namespace {

constexpr int widestField = 1'000;

/// `%-8.2f`
struct Conversion
{
    std::string flags;
    int width = 0, precision = -1;
    char verb = 'v';

    [[nodiscard]] bool has(char flag) const { return flags.find(flag) != std::string::npos; }
    [[nodiscard]] bool isOneOf(std::string_view verbs) const { return verbs.find(verb) != std::string_view::npos; }
};

std::string converted(const Value &value, const Conversion &how, const Printing &printing);

bool beginsCharacter(char byte)
{
    return (static_cast<unsigned char>(byte) & 0xc0u) != 0x80u;
}

std::string padded(std::string text, const Conversion &how)
{
    const auto lack = how.width == 0 ? 0 : how.width - std::ranges::count_if(text, beginsCharacter);
    if (lack <= 0)
        return text;
    const auto count = static_cast<std::size_t>(lack);
    if (how.has('-'))
        return text.append(count, ' ');
    return how.has('0') ? text.insert(text.find_first_of("+- ") == 0 ? 1 : 0, count, '0') : text.insert(0, count, ' ');
}

std::string withSign(std::string digits, const Conversion &how)
{
    if (how.isOneOf("XEG"))
        digits = QByteArray::fromStdString(digits).toUpper().toStdString();
    if (digits.starts_with('-') || digits.starts_with('+'))
        return digits;
    return (how.has('+') && how.verb != 'v' ? "+" : how.has(' ') ? " " : "") + digits;
}

std::string convertedWhole(qint64 number, const Conversion &how)
{
    if (how.verb == 'c') {
        const auto character = static_cast<char32_t>(number);
        return QString::fromUcs4(&character, 1).toStdString();
    }
    const int base = how.isOneOf("xX") ? 16 : how.verb == 'o' ? 8 : how.verb == 'b' ? 2 : 10;
    const auto size = number < 0 ? 0 - static_cast<quint64>(number) : static_cast<quint64>(number);
    std::string text = number < 0 ? "-" : "";
    if (how.has('#') && base != 10)
        text += base == 16 ? "0x" : base == 8 ? "0" : "0b";
    return withSign(text + QByteArray::number(size, base).rightJustified(how.precision, '0').toStdString(), how);
}

std::string convertedNumber(double number, const Conversion &how, const Printing &printing)
{
    constexpr int usualDigits = 6;
    if (how.verb == 'd')
        return withSign(numberText(number, 'f', 0), how);
    if (how.isOneOf("eEfF"))
        return withSign(numberText(number, how.isOneOf("eE") ? 'e' : 'f', how.precision < 0 ? usualDigits : how.precision), how);
    const bool isPlain = printing.hasPlainNumbers && how.precision < 0 && std::abs(number) >= 1e-6 && std::abs(number) < 1e21;
    return withSign(numberText(number, isPlain ? 'f' : 'g', how.precision), how);
}

std::string inQuotes(std::string_view text)
{
    constexpr std::string_view special = "\a\b\f\n\r\t\v\\\"", letters = "abfnrtv\\\"";
    std::string out = "\"";
    for (const char c : text) {
        if (const std::size_t place = special.find(c); place != std::string_view::npos)
            out += {'\\', letters[place]};
        else if (static_cast<unsigned char>(c) < ' ' || c == '\x7f')
            out += "\\x" + QByteArray(1, c).toHex().toStdString();
        else
            out += c;
    }
    return out + '"';
}

std::string convertedText(std::string text, const Conversion &how)
{
    if (how.precision >= 0 && how.isOneOf("svq")) {
        int count = 0;
        text.erase(std::ranges::find_if(text, [&](char c) { return beginsCharacter(c) && count++ == how.precision; }), text.end());
    }
    if (how.isOneOf("xX"))
        return withSign(QByteArray::fromStdString(text).toHex().toStdString(), {.verb = how.verb});
    return how.verb == 'q' || (how.verb == 'v' && how.has('#')) ? inQuotes(text) : text;
}

std::string convertedCollection(const Collection &all, const Conversion &how, const Printing &printing)
{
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

std::string converted(const Value &value, const Conversion &how, const Printing &printing)
{
    constexpr std::array types{"<nil>", "bool", "int", "float64", "string", "time.Time", "time.Duration", "interface {}"};
    if (how.verb == 'T')
        return types.at(value.content.index());
    if (const Collection *all = value.collection())
        return convertedCollection(*all, how, printing);
    if (const auto *whole = value.as<qint64>(); whole && !how.isOneOf("eEfFgG"))
        return padded(convertedWhole(*whole, how), how);
    if (const auto number = value.as<double>() || how.isOneOf("deEfFgG") ? value.numberInText() : std::nullopt)
        return padded(convertedNumber(*number, how, printing), how);
    std::string text(printing.missing);
    if (const auto *own = value.as<std::string>())
        text = *own;
    else if (const auto *truth = value.as<bool>())
        text = *truth ? "true" : "false";
    else if (const auto *time = value.as<Time>())
        text = formatTime(*time, "2006-01-02 15:04:05.999 -0700 MST");
    else if (const auto *duration = value.as<Duration>())
        text = durationText(*duration);
    return padded(convertedText(std::move(text), how), how);
}

/// Walks through a format and its values.
struct FormatCursor
{
    std::string_view rest;
    std::span<const Value> values;
    std::size_t next = 0;

    bool take(char c)
    {
        const bool isThere = rest.starts_with(c);
        rest.remove_prefix(isThere ? 1 : 0);
        return isThere;
    }

    int takeNumber()
    {
        if (take('*') && next < values.size())
            return static_cast<int>(std::clamp<qint64>(wholeOf(values[next++].number().value_or(0)), 0, widestField));
        int number = 0;
        for (; !rest.empty() && rest.front() >= '0' && rest.front() <= '9'; rest.remove_prefix(1))
            number = std::min(number * 10 + (rest.front() - '0'), widestField);
        return number;
    }

    /// After its %. The verb is 0 if the format ends first.
    Conversion takeConversion()
    {
        constexpr std::string_view flags = "+-# 0";
        Conversion how{std::string(rest.substr(0, std::min(rest.find_first_not_of(flags), flags.size())))};
        rest.remove_prefix(how.flags.size());
        how.width = takeNumber();
        if (take('.'))
            how.precision = takeNumber();
        if (take('[')) {
            next = static_cast<std::size_t>(std::max(takeNumber(), 1) - 1);
            take(']');
        }
        how.verb = rest.empty() ? '\0' : rest.front();
        take(how.verb);
        return how;
    }
};

void appendJson(std::string &out, const Value &value, std::string_view indent, const std::string &margin)
{
    if (const Collection *all = value.collection()) {
        const std::string inner = margin + std::string(indent);
        out += all->isList() ? '[' : '{';
        for (std::size_t i = 0; i < all->items.size(); ++i) {
            out += (i > 0 ? "," : "") + inner;
            if (!all->isList()) {
                const std::string &key = all->keys[i];
                JsonWriter(out).value(all->isRecord() ? lowered(key.substr(0, 1)) + key.substr(1) : repairedUtf8(key));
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
    } else {
        out += std::isfinite(value.number().value_or(0)) ? printed(value, {"null", true}) : "null";
    }
}

} // namespace

void checkLength(const std::string &text)
{
    if (text.size() > longestValue)
        throw Failure{.sentence = "it makes a text of more than 4 MiB", .isLimit = true};
}

std::string numberText(double number, char verb, int precision)
{
    if (!std::isfinite(number))
        return std::isnan(number) ? "NaN" : number > 0 ? "+Inf" : "-Inf";
    if (verb == 'g' && precision < 0)
        verb = number == 0 || (std::abs(number) >= 1e-4 && std::abs(number) < 1e6) ? 'f' : 'e';
    const auto form = verb == 'f' ? std::chars_format::fixed : verb == 'e' ? std::chars_format::scientific : std::chars_format::general;
    std::array<char, widestField + 400> text{};
    char *const end = text.data() + text.size();
    return {text.data(),
            (precision < 0 ? std::to_chars(text.data(), end, number, form) : std::to_chars(text.data(), end, number, form, precision)).ptr};
}

std::string printed(const Value &value, const Printing &printing)
{
    const auto *text = value.as<std::string>();
    return text ? *text : converted(value, {}, printing);
}

std::string formatted(std::string_view format, std::span<const Value> values, const Printing &printing)
{
    FormatCursor cursor{format, values};
    std::string text;
    for (std::size_t at = 0; (at = cursor.rest.find('%')) != std::string_view::npos;) {
        text += cursor.rest.substr(0, at);
        cursor.rest.remove_prefix(at + 1);
        const Conversion how = cursor.takeConversion();
        if (how.verb == '%' || how.verb == '\0')
            text += '%';
        else if (cursor.next >= values.size())
            text += std::string("%!") + how.verb + "(MISSING)";
        else
            text += converted(values[cursor.next++], how, printing);
        checkLength(text);
    }
    return text.append(cursor.rest);
}

std::string jsonOf(const Value &value, std::string_view indent)
{
    std::string text;
    appendJson(text, value, indent, indent.empty() ? "" : "\n");
    return text;
}

} // namespace mdash::tmpl
