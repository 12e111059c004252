#include "frames/transformcontext.h"

#include "base/computation.h"
#include "base/utf8.h"
#include "frames/numbertext.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <span>
#include <unordered_map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

std::string TransformContext::replaced(const JsonValue &json) const
{
    checkpoint();
    const std::string_view text = json.string();
    return replace ? replace(text) : std::string(text);
}

std::string TransformContext::text(std::string_view name, std::string_view fallback) const
{
    const JsonValue value = options[name];
    return value.isString() ? replaced(value) : std::string(fallback);
}

std::vector<std::string> TransformContext::texts(const JsonValue &json) const
{
    std::vector<std::string> all;
    for (const JsonValue &element : json.elements())
        all.push_back(replaced(element));
    return all;
}

Result<double> TransformContext::number(const JsonValue &json, std::string_view name, double fallback) const
{
    const std::string written = json.isString() ? replaced(json) : json.json();
    if (json.isNull() || written.empty())
        return fallback;
    if (const double value = leadingNumber(written); !std::isnan(value))
        return value;
    return fail(ErrorCode::InvalidInput,
                userText("transformations.optionNotNumber", u"%1 is \"%2\", expected a number"_s, name, fromUtf8(written).left(100)));
}

Result<std::optional<FieldMatcher>> optionalMatcher(const JsonValue &json)
{
    UserText error;
    auto matcher = FieldMatcher::read(json, error);
    if (!error.isEmpty())
        return fail(ErrorCode::InvalidInput, error);
    return matcher;
}

std::string combinedRefId(std::string_view id, const Frames &frames)
{
    std::string refId(id);
    for (const Frame &frame : frames)
        refId += '-' + frame.refId;
    return refId;
}

Result<void> checkSize(std::size_t rows, std::size_t columns)
{
    checkpoint();
    if (columns > 0 && rows > mostCells / columns)
        return fail(ErrorCode::TooLarge,
                    userText("transformations.resultTooLarge", u"the result would have %1 rows of %2 columns; the limit is %3 cells"_s,
                             rows, columns, mostCells));
    return {};
}

std::size_t cellsIn(std::span<const Frame> frames)
{
    std::size_t cells = 0;
    for (const Frame &frame : frames)
        cells += frame.rows() * frame.fields.size();
    return cells;
}

CellLimit::CellLimit(const Frames &input) : m_left(std::max(mostCells, cellsIn(input))) {}

Result<void> CellLimit::add(std::size_t cells)
{
    if (cells > m_left)
        return fail(ErrorCode::TooLarge,
                    userText("transformations.tooManyCells", u"the result would have more than %1 cells"_s, mostCells));
    m_left -= cells;
    return {};
}

Frames onlyFrame(Frame frame)
{
    Frames frames;
    frames.push_back(std::move(frame));
    return frames;
}

Column columnOf(const std::vector<Reduced> &values, FieldType type)
{
    bool anyNumber = false;
    bool anyText = false;
    bool anyTruth = false;
    for (const Reduced &value : values) {
        anyNumber = anyNumber || numberOfValue(value);
        anyText = anyText || std::holds_alternative<std::string>(value);
        anyTruth = anyTruth || std::holds_alternative<bool>(value);
    }
    if (anyText || (anyNumber && anyTruth))
        type = FieldType::String;
    else if (anyTruth)
        type = FieldType::Boolean;
    else if (anyNumber && type != FieldType::Time)
        type = FieldType::Number;
    Column column(type);
    column.reserve(values.size());
    for (const Reduced &value : values) {
        if (std::holds_alternative<std::monostate>(value))
            column.appendNull();
        else if (type == FieldType::String)
            column.append(textOfValue(value));
        else if (type == FieldType::Boolean)
            column.append(std::get<bool>(value));
        else if (type == FieldType::Time && !(std::abs(*numberOfValue(value)) < 9e18))
            column.appendNull();
        else if (type == FieldType::Time)
            column.append(static_cast<std::int64_t>(*numberOfValue(value)));
        else
            appendNumber(column, value);
    }
    return column;
}

std::string keyOf(const Column &column, std::size_t row)
{
    checkpoint();
    if (row >= column.size() || column.isNull(row))
        return "-";
    switch (column.type()) {
    case FieldType::String:
        return 's' + column.strings()[row];
    case FieldType::Time:
        return 't' + std::to_string(column.times()[row]);
    case FieldType::Boolean:
        return column.booleans()[row] ? "b1" : "b0";
    case FieldType::Number:
        break;
    }
    return 'n' + wordOf(column, row);
}

std::string wordOf(const Column &column, std::size_t row)
{
    return textOfValue(valueAt(column, row));
}

Column gatheredColumn(const std::vector<SourceCell> &cells, FieldType type)
{
    if (std::ranges::any_of(cells, [type](const SourceCell &cell) { return cell.column && cell.column->type() != type; })) {
        std::vector<Reduced> values;
        values.reserve(cells.size());
        for (const SourceCell &cell : cells)
            values.push_back(cell.column ? valueAt(*cell.column, cell.row) : Reduced());
        return columnOf(values, type);
    }
    Column column(type);
    column.reserve(cells.size());
    for (const SourceCell &cell : cells) {
        if (cell.column)
            column.appendFrom(*cell.column, cell.row);
        else
            column.appendAbsent();
    }
    return column;
}

double operandAt(const Column &column, std::size_t row)
{
    if (column.isNull(row))
        return column.isAbsent(row) ? std::nan("") : 0;
    return column.type() == FieldType::String ? numberOfText(column.strings()[row]) : column.asNumber(row).value_or(0);
}

std::optional<std::size_t> firstFieldOf(const Frame &frame, FieldType type)
{
    const auto found = std::ranges::find(frame.fields, type, &Field::type);
    return found == frame.fields.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - frame.fields.begin()));
}

bool isTimeSeries(const Frame &frame)
{
    const auto ascends = [](const Field &field) {
        constexpr std::size_t checkedRows = 100;
        if (field.type() != FieldType::Time)
            return false;
        const std::span times(field.values.times().data(), std::min(field.values.size(), checkedRows));
        return std::ranges::adjacent_find(times, std::ranges::greater_equal()) == times.end();
    };
    return firstFieldOf(frame, FieldType::Number) && std::ranges::any_of(frame.fields, ascends);
}

std::vector<std::vector<std::size_t>> rowsByValues(const Frame &frame, const std::vector<std::size_t> &keys)
{
    std::vector<std::vector<std::size_t>> groups;
    std::unordered_map<std::string, std::size_t> known;
    for (std::size_t row = 0; row < frame.rows(); ++row) {
        std::string key;
        for (const std::size_t field : keys)
            key += wordOf(frame.fields[field].values, row) + '\x1f';
        const auto [found, isNew] = known.emplace(std::move(key), groups.size());
        if (isNew)
            groups.emplace_back();
        groups[found->second].push_back(row);
    }
    return groups;
}

std::vector<std::size_t> orderOfKeys(const std::vector<double> &keys, bool descending)
{
    std::vector<std::size_t> order(keys.size());
    std::iota(order.begin(), order.end(), std::size_t(0));
    std::ranges::stable_sort(order, [&](std::size_t a, std::size_t b) {
        checkpoint();
        if (std::isnan(keys[a]) || std::isnan(keys[b]))
            return !std::isnan(keys[a]);
        return descending ? keys[a] > keys[b] : keys[a] < keys[b];
    });
    return order;
}

std::vector<double> sortKeysOf(const Column &column)
{
    std::vector<double> keys(column.size());
    for (std::size_t row = 0; row < keys.size(); ++row)
        keys[row] = operandAt(column, row);
    if (!column.hasDigits())
        return keys;
    const auto exact = [&](std::size_t row) { return column.digits(row).empty() ? Reduced(keys[row]) : valueAt(column, row); };
    const auto isLess = [&](std::size_t a, std::size_t b) {
        checkpoint();
        return keys[a] < keys[b] || (keys[a] == keys[b] && std::is_lt(compareNumbers(exact(a), exact(b))));
    };
    std::vector<std::size_t> order = orderOfKeys(keys);
    std::erase_if(order, [&](std::size_t row) { return std::isnan(keys[row]); });
    std::ranges::stable_sort(order, isLess);
    std::vector<double> ranks(keys.size(), std::nan(""));
    for (std::size_t i = 0; i < order.size(); ++i)
        ranks[order[i]] = i > 0 && !isLess(order[i - 1], order[i]) ? ranks[order[i - 1]] : static_cast<double>(i);
    return ranks;
}

std::vector<std::size_t> orderOfNumbers(const Column &column, bool descending)
{
    return orderOfKeys(sortKeysOf(column), descending);
}

std::vector<std::size_t> matchingFields(const FieldMatcher &matcher, const Frame &frame, const std::vector<std::string> &names)
{
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (matcher.matches(frame, i, names[i]))
            found.push_back(i);
    }
    return found;
}

std::vector<std::pair<double, double>> finitePairs(const Column &x, const Column &y)
{
    std::vector<std::pair<double, double>> pairs;
    for (std::size_t row = 0; row < x.size(); ++row) {
        const std::pair pair(x.asNumber(row).value_or(std::nan("")), y.asNumber(row).value_or(std::nan("")));
        if (std::isfinite(pair.first) && std::isfinite(pair.second))
            pairs.push_back(pair);
    }
    return pairs;
}

Frame withRows(const Frame &frame, const std::vector<std::size_t> &order)
{
    Frame result = frame;
    for (Field &field : result.fields)
        field.values = field.values.selected(order);
    return result;
}

std::optional<std::size_t> fieldNamed(const Frame &frame, const std::vector<std::string> &names, const std::string &name)
{
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (!name.empty() && (names[i] == name || frame.fields[i].name == name))
            return i;
    }
    return std::nullopt;
}

} // namespace mdash
