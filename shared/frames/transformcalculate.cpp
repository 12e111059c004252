#include "frames/fieldnames.h"
#include "frames/numbertext.h"
#include "frames/transformcontext.h"

#include <algorithm>
#include <cmath>
#include <optional>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A frame with the names of its fields.
struct CalculationInput
{
    const Frame &frame;
    const std::vector<std::string> &names;
    const TransformContext &context;

    /// The fields of @p wanted, or without any the number fields.
    [[nodiscard]] std::vector<const Column *> columns(const std::vector<std::string> &wanted) const
    {
        const FieldMatcher matcher = FieldMatcher::ofNames(wanted);
        std::vector<const Column *> found;
        for (std::size_t i = 0; i < names.size(); ++i) {
            if (wanted.empty() ? frame.fields[i].type() == FieldType::Number : matcher.matches(frame, i, names[i]))
                found.push_back(&frame.fields[i].values);
        }
        return found;
    }

    /// The field with that display name, or nullptr.
    [[nodiscard]] const Column *shownAs(const std::string &name) const
    {
        const auto found = std::ranges::find(names, name);
        return found == names.end() ? nullptr : &frame.fields[static_cast<std::size_t>(found - names.begin())].values;
    }

    /// Call for each column whose nulls the calculation takes as 0.
    void warnOfNulls(const Column &column) const
    {
        bool hasNull = false;
        for (std::size_t row = 0; column.hasNulls() && !hasNull && row < column.size(); ++row)
            hasNull = column.isNull(row) && !column.isAbsent(row);
        if (!hasNull || !context.notices)
            return;
        const Notice notice{"warning", userText("transformations.nullsAsZero",
                                                u"A calculation takes empty values as 0. To avoid that, filter out those rows first."_s)};
        if (std::ranges::count(*context.notices, notice) == 0)
            context.notices->push_back(notice);
    }
};

std::string textOr(const JsonValue &json, std::string_view fallback, const TransformContext &context)
{
    return json.string().empty() ? std::string(fallback) : context.replaced(json);
}

double calculated(double left, std::string_view op, double right)
{
    if (op == "+")
        return left + right;
    if (op == "-")
        return left - right;
    if (op == "*")
        return left * right;
    if (op == "/")
        return left / right;
    return op == "%" ? std::fmod(left, right) : std::pow(left, right);
}

/// + joins strings. Fails if they would be too long.
Result<Column> binaryColumn(const CalculationInput &input, const Column &left, std::string_view op, const Column &right)
{
    constexpr std::size_t mostJoinedBytes = 64 << 20;
    const bool joins = op == "+" && (left.type() == FieldType::String || right.type() == FieldType::String);
    if (!joins) {
        input.warnOfNulls(left);
        input.warnOfNulls(right);
    }
    Column result(joins ? FieldType::String : FieldType::Number);
    result.reserve(left.size());
    std::size_t bytes = 0;
    for (std::size_t row = 0; row < left.size(); ++row) {
        if (!joins) {
            result.append(calculated(operandAt(left, row), op, operandAt(right, row)));
            continue;
        }
        result.append(wordOf(left, row) + wordOf(right, row));
        if (bytes += result.strings().back().size(); bytes > mostJoinedBytes)
            return fail(ErrorCode::TooLarge,
                        userText("transformations.joinedStringsTooLarge", u"the joined strings would be longer than 64 MiB"_s));
    }
    return result;
}

/// One side of a calculation: `{"fixed":"8"}`, `{"matcher":{"id":"byName","options":"cpu"}}`, or a string that is either.
struct Operand
{
    std::string text;
    bool isFixed;

    Operand(const JsonValue &json, const TransformContext &context) : isFixed(!json["fixed"].isNull() && !json["matcher"].isObject())
    {
        const JsonValue written = isFixed ? json["fixed"] : json.isObject() ? json["matcher"]["options"] : json;
        text = written.isNumber() ? plainText(written.number()) : context.replaced(written);
    }

    [[nodiscard]] std::optional<Column> column(const CalculationInput &input) const
    {
        if (const Column *named = isFixed ? nullptr : input.shownAs(text))
            return *named;
        const double number = isFixed ? leadingNumber(text) : numberOfText(text);
        if (text.empty() || std::isnan(number))
            return std::nullopt;
        return Column::numbers(std::vector(input.frame.rows(), number));
    }
};

/// No field if the frame lacks what the calculation needs.
using NewField = Result<std::optional<Field>>;

NewField binaryField(const CalculationInput &input)
{
    const JsonValue options = input.context.options["binary"];
    const Operand left(options["left"], input.context);
    const Operand right(options["right"], input.context);
    const std::string op = textOr(options["operator"], "+", input.context);
    const auto a = left.column(input);
    const auto b = right.column(input);
    if (!a || !b)
        return std::nullopt;
    auto values = binaryColumn(input, *a, op, *b);
    if (!values)
        return tl::unexpected(values.error());
    return plainField(left.text + ' ' + op + ' ' + right.text, *std::move(values));
}

/// The frame's fields when the left operand is every field of a type: each is followed or replaced by its result.
Result<std::vector<Field>> fieldsWithEachCalculated(const CalculationInput &input, const FieldMatcher &left)
{
    const JsonValue &options = input.context.options;
    const Operand right(options["binary"]["right"], input.context);
    const std::string op = textOr(options["binary"]["operator"], "+", input.context);
    const auto other = right.column(input);
    const bool replaces = options["replaceFields"].boolean();
    const auto time = options["timeSeries"].boolean(true) ? firstFieldOf(input.frame, FieldType::Time) : std::nullopt;
    std::vector<Field> fields;
    for (std::size_t i = 0; i < input.names.size(); ++i) {
        const Field &field = input.frame.fields[i];
        if (!replaces && i != time)
            fields.push_back(field);
        if (!other || !left.matches(input.frame, i, input.names[i]))
            continue;
        auto values = binaryColumn(input, field.values, op, *other);
        if (!values)
            return tl::unexpected(values.error());
        fields.push_back({field.name + ' ' + op + ' ' + right.text, field.labels, *std::move(values), field.config});
    }
    if (time && (!replaces || !fields.empty()))
        fields.insert(fields.begin(), input.frame.fields[*time]);
    return fields;
}

double applied(std::string_view op, double value, double total)
{
    if (op == "exp")
        return std::exp(value);
    if (op == "ln")
        return std::log(value);
    if (op == "floor")
        return std::floor(value);
    if (op == "ceil")
        return std::ceil(value);
    if (op == "percent")
        return value / (total == 0 ? 1 : total);
    return op == "round" ? std::floor(value + 0.5) : std::abs(value);
}

NewField unaryField(const CalculationInput &input)
{
    const JsonValue options = input.context.options["unary"];
    const std::string op = textOr(options["operator"], "abs", input.context);
    const std::string name = input.context.replaced(options["fieldName"]);
    const Column *column = input.shownAs(name);
    if (!column || column->type() != FieldType::Number)
        return std::nullopt;
    input.warnOfNulls(*column);
    std::vector<double> numbers;
    double total = 0;
    for (std::size_t row = 0; row < column->size(); ++row) {
        const double number = numbers.emplace_back(operandAt(*column, row));
        total += std::isfinite(number) ? number : 0;
    }
    for (double &number : numbers)
        number = applied(op, number, total);
    return plainField(op + '(' + name + ')', Column::numbers(std::move(numbers)));
}

NewField rowField(const CalculationInput &input)
{
    const JsonValue options = input.context.options["reduce"];
    const std::string reducer = textOr(options["reducer"], "sum", input.context);
    const std::string_view nulls = options["nullValueMode"].string();
    const bool picks =
        reducer.starts_with("first") || reducer.starts_with("last") || reducer.ends_with("Values") || reducer.ends_with("Count");
    const std::vector<const Column *> columns = input.columns(input.context.texts(options["include"]));
    std::vector<Reduced> results;
    std::vector<Reduced> cells(columns.size());
    for (std::size_t row = 0; row < input.frame.rows(); ++row) {
        for (std::size_t i = 0; i < columns.size(); ++i) {
            if (columns[i]->isNull(row))
                cells[i] = !picks && nulls == "null as zero" ? Reduced(0.0) : Reduced();
            else
                cells[i] = picks ? valueAt(*columns[i], row) : Reduced(operandAt(*columns[i], row));
        }
        results.push_back(reduce(columnOf(cells), reducer == "count" && nulls != "connected" ? "countAll" : reducer));
    }
    return plainField(reducerTitle(reducer), columnOf(results));
}

NewField indexField(const CalculationInput &input)
{
    const bool percent = input.context.options["index"]["asPercentile"].boolean();
    std::vector<double> numbers;
    for (std::size_t row = 0; row < input.frame.rows(); ++row)
        numbers.push_back(static_cast<double>(row) / (percent ? static_cast<double>(input.frame.rows()) : 1));
    Field field = plainField("Row", Column::numbers(std::move(numbers)));
    field.config.unit = percent ? "percentunit" : "";
    return field;
}

/// What the numbers of a window come to; numbers enter and leave it.
class RunningTotals
{
public:
    /// @p near is any of the numbers: differences from it stay exact where the numbers are large.
    explicit RunningTotals(double near) : m_near(std::isfinite(near) ? near : 0) {}

    void count(std::optional<double> number, double times)
    {
        if (!number)
            return;
        if (!std::isfinite(*number)) {
            m_notFinite += times;
            return;
        }
        const double distance = *number - m_near;
        m_count += times;
        m_sum += times * *number;
        m_distance += times * distance;
        m_squares += times * distance * distance;
    }

    [[nodiscard]] double value(std::string_view reducer) const
    {
        if (m_notFinite > 0 || m_count < 1)
            return m_notFinite > 0 ? std::nan("") : 0;
        if (reducer == "sum" || reducer == "mean")
            return reducer == "sum" ? m_sum : m_sum / m_count;
        const double mean = m_distance / m_count;
        const double variance = m_count < 2 ? 0 : std::max(m_squares / m_count - mean * mean, 0.0);
        return reducer == "variance" ? variance : std::sqrt(variance);
    }

private:
    double m_near;
    double m_count = 0, m_notFinite = 0, m_sum = 0, m_distance = 0, m_squares = 0;
};

/// How many rows before and behind a row belong to its window.
Result<std::pair<std::size_t, std::size_t>> windowOf(const JsonValue &options, const CalculationInput &input)
{
    const auto size = input.context.number(options["windowSize"], "window.windowSize", 0.1);
    if (!size)
        return tl::unexpected(size.error());
    if (*size <= 0)
        return fail(ErrorCode::InvalidInput,
                    userText("transformations.invalidWindowSize", u"window.windowSize is %1, expected a number above 0"_s, *size));
    const auto all = static_cast<double>(std::max<std::size_t>(input.frame.rows(), 1));
    const bool isFixed = options["windowSizeMode"].string() == "fixed";
    const auto width = static_cast<std::size_t>(std::clamp(std::ceil(isFixed ? *size : *size * all), 1.0, 2 * all));
    if (options["windowAlignment"].string() == "centered")
        return std::pair(width / 2, (width - 1) / 2);
    return std::pair(width - 1, std::size_t(0));
}

/// Sums, means or deviations of a window of rows, or of all rows so far, where nulls count as 0.
NewField runningField(const CalculationInput &input, bool windowed)
{
    const JsonValue options = input.context.options[windowed ? "window" : "cumulative"];
    const std::string wanted = input.context.replaced(options["field"]);
    const std::string reducer = textOr(options["reducer"], windowed ? "mean" : "sum", input.context);
    const std::vector<const Column *> columns = input.columns(wanted.empty() ? std::vector<std::string>() : std::vector{wanted});
    if (columns.empty())
        return std::nullopt;
    const Column &column = *columns.front();
    const auto window = windowed ? windowOf(options, input) : std::pair(column.size(), std::size_t(0));
    if (!window)
        return tl::unexpected(window.error());
    const auto [before, behind] = *window;
    if (!windowed && reducer != "sum")
        input.warnOfNulls(column);
    RunningTotals totals(Reduction(column).number("firstNotNull").value_or(0));
    std::vector<double> results;
    for (std::size_t row = 0, entered = 0; row < column.size(); ++row) {
        for (; entered < column.size() && entered <= row + behind; ++entered)
            totals.count(windowed ? column.asNumber(entered) : column.asNumber(entered).value_or(0), 1);
        if (row > before)
            totals.count(column.asNumber(row - before - 1), -1);
        results.push_back(totals.value(reducer));
    }
    const std::string kind = windowed ? textOr(options["windowAlignment"], "trailing", input.context) + " moving " : "cumulative ";
    return plainField(kind + reducer + (wanted.empty() ? "" : '(' + wanted + ')'), Column::numbers(std::move(results)));
}

NewField fieldOfMode(const CalculationInput &input, std::string_view mode)
{
    if (mode == "binary")
        return binaryField(input);
    if (mode == "unary")
        return unaryField(input);
    if (mode == "index")
        return indexField(input);
    if (mode == "cumulativeFunctions" || mode == "windowFunctions")
        return runningField(input, mode == "windowFunctions");
    return rowField(input);
}

Result<std::vector<Field>> fieldsWithCalculated(const CalculationInput &input, std::string_view mode)
{
    const JsonValue &options = input.context.options;
    auto field = fieldOfMode(input, mode);
    if (!field)
        return tl::unexpected(field.error());
    const bool replaces = options["replaceFields"].boolean();
    std::vector<Field> fields = replaces ? CheckedVector<Field>() : input.frame.fields;
    if (!*field)
        return fields;
    const auto time = firstFieldOf(input.frame, FieldType::Time);
    if (replaces && time && mode != "index" && options["timeSeries"].boolean(true))
        fields.push_back(input.frame.fields[*time]);
    fields.push_back(**std::move(field));
    if (const std::string alias = input.context.text("alias"); !alias.empty()) {
        fields.back().name = alias;
        fields.back().config.displayName = mode == "index" ? "" : alias;
    }
    return fields;
}

/// Series are joined so that one can be calculated with another; with a fixed number each frame stays on its own.
bool needsJoin(std::string_view mode, const TransformContext &context)
{
    const JsonValue right = context.options["binary"]["right"];
    const bool isFixed = !right.isNull() && !right["matcher"].isObject() && !std::isnan(numberOfText(Operand(right, context).text));
    return context.options["timeSeries"].boolean(true) && !(mode == "binary" && isFixed);
}

} // namespace

Result<Frames> calculateField(Frames frames, const TransformContext &context)
{
    const std::string mode = context.text("mode");
    Result<Frames> result = std::move(frames);
    if (needsJoin(mode, context))
        result = joinedOnTime(*std::move(result));
    if (!result)
        return result;
    const JsonValue left = mode == "binary" ? context.options["binary"]["left"]["matcher"] : JsonValue();
    const auto each = optionalMatcher(left["id"].string() == "byName" ? JsonValue() : left);
    if (!each)
        return tl::unexpected(each.error());
    const auto names = rememberedNames(*result);
    for (std::size_t i = 0; i < result->size(); ++i) {
        const CalculationInput input{(*result)[i], names[i], context};
        if (input.frame.fields.empty())
            continue;
        auto fields = *each ? fieldsWithEachCalculated(input, **each) : fieldsWithCalculated(input, mode);
        if (!fields)
            return tl::unexpected(fields.error());
        (*result)[i].fields = *std::move(fields);
    }
    if (context.options["replaceFields"].boolean())
        std::erase_if(*result, [](const Frame &frame) { return frame.fields.empty(); });
    return result;
}

} // namespace mdash
