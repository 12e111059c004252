#include "base/computation.h"
#include "frames/fieldnames.h"
#include "frames/numbertext.h"
#include "frames/textorder.h"
#include "frames/transformcontext.h"

#include "base/regex.h"
#include "base/utf8.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <optional>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// In ascending order empty strings and nulls come after other strings, and true before false.
std::vector<std::size_t> orderOfValues(const Column &column, bool descending)
{
    if (column.type() == FieldType::Number || column.type() == FieldType::Time)
        return orderOfNumbers(column, descending);
    const bool isText = column.type() == FieldType::String;
    std::vector<double> keys = isText ? alphabeticalRanks(column.strings(), Digits::AsCharacters) : std::vector(column.size(), 0.0);
    for (std::size_t row = 0; row < keys.size(); ++row) {
        if (column.isNull(row) || (isText ? column.strings()[row].empty() : !column.booleans()[row]))
            keys[row] = std::numeric_limits<double>::infinity();
    }
    return orderOfKeys(keys, descending);
}

/// One condition of filterByValue. Values are compared as JavaScript does, so null is below 1.
class Condition
{
public:
    static Result<Condition> read(const JsonValue &json, const TransformContext &context)
    {
        Condition condition;
        condition.m_field = context.replaced(json["fieldName"]);
        condition.m_id = context.replaced(json["config"]["id"]);
        const JsonValue options = json["config"]["options"];
        const JsonValue value = options["value"];
        condition.m_isNull = value.isNull();
        condition.m_isText = value.isString();
        condition.m_text = value.isString() ? context.replaced(value) : value.isNull() ? std::string() : value.json();
        const double number = value.isBool() ? (value.boolean() ? 1 : 0) : value.exists() ? numberOfText(condition.m_text) : std::nan("");
        condition.m_number = exactNumber(number, condition.m_text);
        condition.m_lowerText = fromUtf8(condition.m_text).toLower();
        if (condition.m_id == "between" || condition.m_id == "range") {
            const auto from = context.number(options["from"], "from", -std::numeric_limits<double>::infinity());
            const auto to = context.number(options["to"], "to", std::numeric_limits<double>::infinity());
            if (!from || !to)
                return tl::unexpected(from ? to.error() : from.error());
            const auto written = [&](const JsonValue &limit) { return limit.isString() ? context.replaced(limit) : limit.json(); };
            condition.m_range = {exactNumber(*from, written(options["from"])), exactNumber(*to, written(options["to"]))};
        } else if (condition.m_id == "regex") {
            auto regex = Regex::compile(condition.m_text);
            if (!regex)
                return tl::unexpected(regex.error());
            condition.m_regex = *std::move(regex);
        }
        return condition;
    }

    /// The last field with the condition's name, or nullptr.
    [[nodiscard]] const Column *columnIn(const Frame &frame, const std::vector<std::string> &names) const
    {
        const auto found = std::find(names.rbegin(), names.rend(), m_field);
        return found == names.rend() ? nullptr : &frame.fields[static_cast<std::size_t>(names.rend() - found) - 1].values;
    }

    [[nodiscard]] const std::string &field() const { return m_field; }

    [[nodiscard]] bool holds(const Column &column, std::size_t row) const
    {
        checkpoint();
        const bool isNull = column.isNull(row);
        if (m_id == "isNull" || m_id == "isNotNull")
            return isNull == (m_id == "isNull");
        if (m_regex)
            return !isNull && m_regex->matches(wordOf(column, row));
        if (m_id == "equal" || m_id == "notEqual")
            return equals(column, row) == (m_id == "equal");
        if (m_id != "substring" && m_id != "notSubstring")
            return isInOrder(numberAt(column, row));
        if (m_text.empty())
            return m_id == "substring";
        const QString text = column.type() == FieldType::String ? fromUtf8(wordOf(column, row)) : QString();
        return !text.isEmpty() && text.toLower().contains(m_lowerText) == (m_id == "substring");
    }

private:
    [[nodiscard]] static Reduced numberAt(const Column &column, std::size_t row)
    {
        return exactNumber(operandAt(column, row), column.type() == FieldType::String ? column.strings()[row] : column.digits(row));
    }

    [[nodiscard]] bool equals(const Column &column, std::size_t row) const
    {
        if (m_isNull || column.isNull(row))
            return m_isNull && column.isNull(row);
        if (m_isText && (column.type() == FieldType::String || m_text == "true" || m_text == "false"))
            return wordOf(column, row) == m_text;
        return std::is_eq(compareNumbers(numberAt(column, row), m_number));
    }

    [[nodiscard]] bool isInOrder(const Reduced &number) const
    {
        if (m_range)
            return std::is_gt(compareNumbers(number, m_range->first)) && std::is_lt(compareNumbers(number, m_range->second));
        const std::partial_ordering order = compareNumbers(number, m_number);
        return (m_id == "greater" && std::is_gt(order)) || (m_id == "greaterOrEqual" && std::is_gteq(order)) ||
               (m_id == "lower" && std::is_lt(order)) || (m_id == "lowerOrEqual" && std::is_lteq(order));
    }

    std::string m_field;
    std::string m_id;
    bool m_isNull = false; // of the value to compare with, as the next four
    bool m_isText = false;
    std::string m_text;
    QString m_lowerText;
    Reduced m_number;
    std::optional<std::pair<Reduced, Reduced>> m_range;
    std::optional<Regex> m_regex;
};

/// By row, how many of @p conditions hold. One whose field is missing holds for no row.
std::vector<std::size_t> holdingCounts(const Frame &frame, const std::vector<std::string> &names, const std::vector<Condition> &conditions)
{
    std::vector<std::size_t> counts(frame.rows());
    for (const Condition &condition : conditions) {
        const Column *column = condition.columnIn(frame, names);
        for (std::size_t row = 0; column && row < counts.size(); ++row)
            counts[row] += condition.holds(*column, row) ? 1 : 0;
    }
    return counts;
}

} // namespace

Result<Frames> sortBy(Frames frames, const TransformContext &context)
{
    const std::vector<JsonValue> keys = context.options["sort"].elements();
    const auto amongAll = fieldDisplayNames(frames); // what the editor offers
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const std::vector<std::string> alone = rememberedNames(frames[i]);
        std::vector<std::pair<qint64, bool>> columns; // each once, with whether it descends
        for (const JsonValue &key : keys) {
            const std::string name = context.replaced(key["field"]);
            const std::vector<std::string> &names = std::ranges::count(alone, name) > 0 ? alone : amongAll[i];
            const qint64 index = key["index"].integer(std::ranges::find(names, name) - names.begin());
            if (index >= 0 && index < std::ssize(names) && std::ranges::count(columns, index, &std::pair<qint64, bool>::first) == 0)
                columns.emplace_back(index, key["desc"].boolean());
        }
        std::ranges::reverse(columns); // each sort is stable, so the last one decides
        for (const auto &[index, descending] : columns)
            frames[i] = withRows(frames[i], orderOfValues(frames[i].fields[static_cast<std::size_t>(index)].values, descending));
    }
    return frames;
}

Result<Frames> limitRows(Frames frames, const TransformContext &context)
{
    const auto limit = context.number(context.options["limitField"], "limitField", 10);
    if (!limit)
        return tl::unexpected(limit.error());
    for (Frame &frame : frames) {
        const auto rows = frame.rows();
        const auto count = static_cast<std::size_t>(std::clamp(std::abs(*limit), 0.0, static_cast<double>(rows)));
        if (count == rows)
            continue;
        std::vector<std::size_t> order(count);
        std::iota(order.begin(), order.end(), *limit < 0 ? rows - count : std::size_t(0));
        frame = withRows(frame, order);
    }
    return frames;
}

Result<Frames> filterByValue(Frames frames, const TransformContext &context)
{
    std::vector<Condition> conditions;
    for (const JsonValue &json : context.options["filters"].elements()) {
        if (json["fieldName"].string().empty()) // not filled in yet
            continue;
        auto condition = Condition::read(json, context);
        if (!condition)
            return tl::unexpected(condition.error());
        conditions.push_back(*std::move(condition));
    }
    if (conditions.empty())
        return frames;
    const bool includes = context.text("type") != "exclude";
    const std::size_t needed = context.text("match") == "all" ? conditions.size() : 1;
    const auto names = rememberedNames(frames);
    const bool hasRows = std::ranges::any_of(frames, [](const Frame &frame) { return frame.rows() > 0; });
    for (const Condition &condition : conditions) {
        const auto hasField = [&condition](const std::vector<std::string> &own) { return std::ranges::count(own, condition.field()) > 0; };
        if (hasRows && context.notices && std::ranges::none_of(names, hasField))
            context.notices->push_back(
                {"warning",
                 userText("transformations.filterFieldMissing",
                          u"A condition of filterByValue matches no row, because no field is named \"%1\"."_s, condition.field())});
    }
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const std::vector<std::size_t> counts = holdingCounts(frames[i], names[i], conditions);
        std::vector<std::size_t> kept;
        for (std::size_t row = 0; row < counts.size(); ++row) {
            if ((counts[row] >= needed) == includes)
                kept.push_back(row);
        }
        if (kept.size() < counts.size())
            frames[i] = withRows(frames[i], kept);
        for (Field &field : frames[i].fields)
            field.remembered = {};
    }
    return frames;
}

} // namespace mdash
