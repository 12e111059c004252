#include "features/alerting/evaluation/alerttemplate.h"

#include "base/utf8.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <cmath>
#include <variant>

namespace mdash {
namespace {

constexpr std::string_view noValue = "[no value]";

using Operand = std::variant<std::string, double>;

/// Words of a command; a text in quotes is one word that begins with a quote.
std::vector<std::string> wordsOf(std::string_view text)
{
    std::vector<std::string> words;
    for (std::size_t at = 0; at < text.size();) {
        if (text[at] == ' ' || text[at] == '\t') {
            ++at;
            continue;
        }
        const bool isQuoted = text[at] == '"' || text[at] == '`';
        const std::size_t end = isQuoted ? text.find(text[at], at + 1) : text.find_first_of(" \t", at);
        words.emplace_back(isQuoted ? '"' + std::string(text.substr(at + 1, end - at - 1)) : std::string(text.substr(at, end - at)));
        if (end == text.npos)
            break;
        at = end + (isQuoted ? 1 : 0);
    }
    return words;
}

std::vector<std::string_view> commandsOf(std::string_view text)
{
    std::vector<std::string_view> commands;
    char quote = 0;
    std::size_t begin = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (quote)
            quote = text[at] == quote ? 0 : quote;
        else if (text[at] == '"' || text[at] == '`')
            quote = text[at];
        else if (text[at] == '|') {
            commands.push_back(text.substr(begin, at - begin));
            begin = at + 1;
        }
    }
    commands.push_back(text.substr(begin));
    return commands;
}

bool isFunction(std::string_view name)
{
    constexpr std::array functions{"humanize", "humanize1024", "humanizePercentage", "humanizeDuration", "toUpper", "toLower"};
    return std::ranges::find(functions, name) != functions.end();
}

/// A text with one conversion of printf, such as `%.2f ms`.
struct NumberFormat
{
    std::string before, after;
    char verb = 'v';
    int width = 0, precision = 6;
    bool hasSign = false, isLeft = false;
};

/// Nullopt for what is none; width and precision have at most two digits.
std::optional<NumberFormat> readFormat(std::string_view text)
{
    static const QRegularExpression pattern(QStringLiteral("^([^%]*)%([+-]?)(\\d{0,2})(?:\\.(\\d{0,2}))?([fegsvd])([^%]*)(%%)?([^%]*)$"),
                                            QRegularExpression::DotMatchesEverythingOption);
    const auto match = pattern.match(fromUtf8(text));
    if (!match.hasMatch())
        return std::nullopt;
    NumberFormat format{
        match.captured(1).toStdString(), {}, match.captured(5).front().toLatin1(), match.captured(3).toInt(), 6, false, false};
    format.after = (match.captured(6) + (match.captured(7).isEmpty() ? QString() : QStringLiteral("%")) + match.captured(8)).toStdString();
    format.hasSign = match.captured(2) == u'+';
    format.isLeft = match.captured(2) == u'-';
    if (match.capturedStart(4) >= 0)
        format.precision = match.captured(4).toInt();
    return format;
}

std::string shortText(double value)
{
    return QString::number(value, 'g', 4).toStdString();
}

std::string asText(const Operand &operand)
{
    const auto *number = std::get_if<double>(&operand);
    return number ? valueText(*number) : std::get<std::string>(operand);
}

std::optional<double> asNumber(const Operand &operand)
{
    if (const auto *number = std::get_if<double>(&operand))
        return *number;
    const std::string &text = std::get<std::string>(operand);
    char *end = nullptr;
    const double number = std::strtod(text.c_str(), &end);
    return text.empty() || *end ? std::nullopt : std::optional(number);
}

std::string formatted(const NumberFormat &format, const Operand &operand)
{
    QString text = fromUtf8(asText(operand));
    const auto number = asNumber(operand);
    if (number && format.verb != 's' && format.verb != 'v') {
        text = format.verb == 'd' ? QString::number(*number, 'f', 0) : QString::number(*number, format.verb, format.precision);
        if (format.hasSign && *number >= 0)
            text.prepend(u'+');
    }
    text = format.isLeft ? text.leftJustified(format.width) : text.rightJustified(format.width);
    return format.before + text.toStdString() + format.after;
}

std::string humanized(double value, double step, const std::vector<const char *> &larger)
{
    const char *prefix = "";
    constexpr std::array smaller{"m", "u", "n", "p", "f", "a", "z", "y"};
    if (std::abs(value) >= 1) {
        for (std::size_t i = 0; i < larger.size() && std::abs(value) >= step; ++i) {
            prefix = larger[i];
            value /= step;
        }
    } else if (step == 1000) {
        for (std::size_t i = 0; i < smaller.size() && std::abs(value) < 1; ++i) {
            prefix = smaller[i];
            value *= step;
        }
    }
    return shortText(value) + prefix;
}

std::string durationText(double seconds)
{
    if (std::abs(seconds) < 1)
        return humanized(seconds, 1000, {}) + "s";
    std::string text = seconds < 0 ? "-" : "";
    const auto whole = static_cast<qint64>(std::min(std::abs(seconds), 1e15));
    const qint64 days = whole / 86'400, hours = whole / 3'600 % 24, minutes = whole / 60 % 60;
    if (days)
        text += std::to_string(days) + "d ";
    if (days || hours)
        text += std::to_string(hours) + "h ";
    if (days || hours || minutes)
        return text + std::to_string(minutes) + "m " + std::to_string(whole % 60) + "s";
    return text + shortText(std::abs(seconds)) + "s";
}

Operand applied(const std::string &function, const std::string &argument, const Operand &operand)
{
    if (function == "printf")
        return formatted(readFormat(argument).value_or(NumberFormat()), operand);
    if (function == "toUpper" || function == "toLower") {
        const QString text = fromUtf8(asText(operand));
        return (function == "toUpper" ? text.toUpper() : text.toLower()).toStdString();
    }
    const auto number = asNumber(operand);
    if (!number || !std::isfinite(*number))
        return asText(operand);
    if (function == "humanizePercentage")
        return shortText(*number * 100) + "%";
    if (function == "humanizeDuration")
        return durationText(*number);
    if (*number == 0)
        return std::string("0");
    return function == "humanize" ? humanized(*number, 1000, {"k", "M", "G", "T", "P", "E", "Z", "Y"})
                                  : humanized(*number, 1024, {"ki", "Mi", "Gi", "Ti", "Pi", "Ei", "Zi", "Yi"});
}

} // namespace

AlertTemplate::AlertTemplate(std::string_view text)
{
    while (!text.empty()) {
        const std::size_t begin = text.find("{{"), end = begin == text.npos ? text.npos : text.find("}}", begin);
        if (end == text.npos) {
            if (begin != text.npos && m_unreadable.empty())
                m_unreadable = text.substr(begin);
            break;
        }
        if (begin > 0)
            m_parts.push_back({Part::Kind::Text, std::string(text.substr(0, begin)), {}, {}});
        const std::string_view whole = text.substr(begin, end + 2 - begin);
        if (auto part = readInsertion(trimmed(whole.substr(2, whole.size() - 4)))) {
            m_parts.push_back(std::move(*part));
        } else {
            m_parts.push_back({Part::Kind::Text, std::string(whole), {}, {}});
            if (m_unreadable.empty())
                m_unreadable = whole;
        }
        text.remove_prefix(end + 2);
    }
    if (!text.empty())
        m_parts.push_back({Part::Kind::Text, std::string(text), {}, {}});
}

std::optional<AlertTemplate::Part> AlertTemplate::readInsertion(std::string_view text)
{
    const auto commands = commandsOf(text);
    Part part;
    std::string subject;
    for (const std::string_view command : commands) {
        const bool isFirst = command.data() == commands.front().data();
        auto words = wordsOf(command);
        if (words.empty())
            return std::nullopt;
        std::size_t taken = 0;
        if (words.front() == "printf" && words.size() > 1 && words[1].starts_with('"') &&
            readFormat(std::string_view(words[1]).substr(1))) {
            part.calls.push_back({"printf", words[1].substr(1)});
            taken = 2;
        } else if (isFunction(words.front())) {
            part.calls.push_back({words.front(), {}});
            taken = 1;
        }
        if (words.size() != taken + (isFirst ? 1 : 0))
            return std::nullopt;
        if (isFirst)
            subject = words.back();
    }
    std::string_view path = subject;
    const auto take = [&path](std::string_view prefix) {
        const bool has = path.starts_with(prefix);
        path.remove_prefix(has ? prefix.size() : 0);
        return has;
    };
    if (path == "$value" || path == ".Value") {
        part.kind = Part::Kind::AllValues;
        return part;
    }
    const bool isLabel = take("$labels.") || take(".Labels.");
    if (!isLabel && !take("$values.") && !take(".Values."))
        return std::nullopt;
    const std::size_t dot = isLabel ? path.npos : path.find('.');
    const std::string_view name = path.substr(0, dot), member = dot == path.npos ? std::string_view() : path.substr(dot + 1);
    if (name.empty() || (!member.empty() && member != "Value" && !member.starts_with("Labels.")))
        return std::nullopt;
    part.text = name;
    part.kind = isLabel ? Part::Kind::Label : Part::Kind::Value;
    if (member.starts_with("Labels.")) {
        part.kind = Part::Kind::LabelOfValue;
        part.label = member.substr(member.find('.') + 1);
    }
    return part;
}

std::string AlertTemplate::insert(const Part &part, const Labels &labels, const AlertValues &values)
{
    const auto labelOf = [](const Labels &of, const std::string &name) {
        const auto found = of.find(name);
        return found == of.end() ? std::string(noValue) : found->second;
    };
    Operand operand = std::string(noValue);
    if (part.kind == Part::Kind::AllValues) {
        operand = writeAlertValues(values);
    } else if (part.kind == Part::Kind::Label) {
        operand = labelOf(labels, part.text);
    } else if (const auto value = std::ranges::find(values, part.text, &AlertValue::refId); value != values.end()) {
        if (part.kind == Part::Kind::LabelOfValue)
            operand = labelOf(value->labels, part.label);
        else if (value->value)
            operand = *value->value;
    }
    for (const Call &call : part.calls)
        operand = applied(call.function, call.argument, operand);
    return asText(operand);
}

std::string AlertTemplate::expand(const Labels &labels, const AlertValues &values) const
{
    std::string text;
    for (const Part &part : m_parts)
        text += part.kind == Part::Kind::Text ? part.text : insert(part, labels, values);
    return text;
}

} // namespace mdash
