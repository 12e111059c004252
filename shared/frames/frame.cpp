#include "frames/frame.h"

#include "base/computation.h"
#include "base/try.h"
#include "frames/numbertext.h"

#include <algorithm>
#include <charconv>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::uint8_t absentMark = 2; // other nulls have 1

template<class T>
std::shared_ptr<Column::Data> makeData(std::vector<T> values)
{
    checkpoint();
    return std::make_shared<Column::Data>(std::in_place_type<CheckedVector<T>>, std::move(values));
}

std::shared_ptr<Column::Data> copyOfData(const Column::Data &data)
{
    const auto *texts = std::get_if<CheckedVector<std::string>>(&data);
    if (!texts)
        return std::make_shared<Column::Data>(data);
    std::vector<std::string> copy;
    copy.reserve(texts->size());
    for (const std::string &text : *texts) {
        checkpoint();
        copy.push_back(text);
    }
    return makeData(std::move(copy));
}

} // namespace

/// What few columns have, by row. Each list ends at the last row that needs it.
struct Column::Extras
{
    struct Nested
    {
        std::shared_ptr<const Frame> frame;
        std::vector<std::size_t> rows;
    };

    std::vector<Nested> nested;
    std::vector<std::string> digits;
};

std::int64_t wholeMillis(double millis)
{
    return std::isnan(millis) ? 0 : static_cast<std::int64_t>(std::clamp<double>(millis, -furthestMillis, furthestMillis));
}

Column::Column(FieldType type)
{
    switch (type) {
    case FieldType::Time: m_data = makeData(std::vector<std::int64_t>{}); break;
    case FieldType::Number: m_data = makeData(std::vector<double>{}); break;
    case FieldType::String: m_data = makeData(std::vector<std::string>{}); break;
    case FieldType::Boolean: m_data = makeData(std::vector<std::uint8_t>{}); break;
    }
}

Column::Column(const Column &other) : m_data(other.m_data), m_missing(other.m_missing), m_extras(other.m_extras), m_isJson(other.m_isJson)
{
    checkpoint();
}

Column Column::times(std::vector<std::int64_t> millis)
{
    for (std::int64_t &time : millis)
        time = std::clamp(time, -furthestMillis, furthestMillis);
    Column column;
    column.m_data = makeData(std::move(millis));
    return column;
}

Column Column::numbers(std::vector<double> values)
{
    Column column;
    column.m_data = makeData(std::move(values));
    return column;
}

Column Column::strings(std::vector<std::string> values)
{
    Column column;
    column.m_data = makeData(std::move(values));
    return column;
}

Column Column::jsonTexts(std::vector<std::string> values)
{
    Column column = strings(std::move(values));
    column.m_isJson = true;
    return column;
}

Column Column::booleans(std::vector<std::uint8_t> values)
{
    Column column;
    column.m_data = makeData(std::move(values));
    return column;
}

FieldType Column::type() const
{
    constexpr FieldType types[] = {FieldType::Time, FieldType::Number, FieldType::String, FieldType::Boolean};
    return types[m_data->index()];
}

std::size_t Column::size() const
{
    return std::visit([](const auto &values) { return values.size(); }, *m_data);
}

Column::Data &Column::writable()
{
    checkpoint();
    m_isJson = false;
    if (m_data.use_count() > 1)
        m_data = copyOfData(*m_data);
    return *m_data;
}

std::vector<std::uint8_t> &Column::writableMissing()
{
    if (!m_missing)
        m_missing = std::make_shared<std::vector<std::uint8_t>>();
    else if (m_missing.use_count() > 1)
        m_missing = std::make_shared<std::vector<std::uint8_t>>(*m_missing);
    m_missing->resize(size(), 0);
    return *m_missing;
}

Column::Extras &Column::writableExtras()
{
    if (m_extras.use_count() != 1)
        m_extras = std::make_shared<Extras>(m_extras ? *m_extras : Extras());
    return *m_extras;
}

void Column::append(std::int64_t millis)
{
    std::get<0>(writable()).push_back(std::clamp(millis, -furthestMillis, furthestMillis));
}
void Column::append(double number) { std::get<1>(writable()).push_back(number); }
void Column::append(std::string text) { std::get<2>(writable()).push_back(std::move(text)); }
void Column::append(bool truth) { std::get<3>(writable()).push_back(truth); }

void Column::appendNumber(std::optional<double> number, std::string_view written)
{
    number ? append(*number) : appendNull();
    if (std::string exact = number ? longDigits(*number, written) : std::string(); !exact.empty()) {
        writableExtras().digits.resize(size());
        m_extras->digits.back() = std::move(exact);
    }
}

void Column::appendNull()
{
    std::visit([](auto &values) { values.emplace_back(); }, writable());
    writableMissing().back() = 1;
}

void Column::appendAbsent()
{
    appendNull();
    m_missing->back() = absentMark;
}

bool Column::isAbsent(std::size_t row) const
{
    return isNull(row) && (*m_missing)[row] == absentMark;
}

void Column::appendFrom(const Column &other, std::size_t row)
{
    if (other.nested(row))
        setNested(size(), other.m_extras->nested[row].frame, other.nestedRows(row));
    if (const std::string_view exact = other.digits(row); !exact.empty()) {
        appendNumber(other.numbers()[row], exact);
        return;
    }
    if (other.isNull(row)) {
        const std::uint8_t mark = (*other.m_missing)[row];
        appendNull();
        m_missing->back() = mark;
        return;
    }
    std::visit(
        [&](auto &values) {
            using Values = std::decay_t<decltype(values)>;
            values.push_back(std::get<Values>(*other.m_data)[row]);
        },
        writable());
}

bool Column::hasDigits() const
{
    return m_extras && !m_extras->digits.empty();
}
bool Column::hasNested() const
{
    return m_extras && !m_extras->nested.empty();
}

std::string_view Column::digits(std::size_t row) const
{
    return m_extras && row < m_extras->digits.size() && !isNull(row) ? m_extras->digits[row] : std::string_view();
}

const Frame *Column::nested(std::size_t row) const
{
    return m_extras && row < m_extras->nested.size() ? m_extras->nested[row].frame.get() : nullptr;
}

const std::vector<std::size_t> &Column::nestedRows(std::size_t row) const
{
    static const std::vector<std::size_t> all;
    return nested(row) ? m_extras->nested[row].rows : all;
}

void Column::setNested(std::size_t row, std::shared_ptr<const Frame> frame, std::vector<std::size_t> rows)
{
    auto &all = writableExtras().nested;
    if (row >= all.size())
        all.resize(row + 1);
    all[row] = {std::move(frame), std::move(rows)};
}

void Column::reserve(std::size_t rows)
{
    std::visit([&](auto &values) { values.reserve(rows); }, writable());
}

void Column::setNull(std::size_t row)
{
    writableMissing().at(row) = 1;
}

void Column::setNumber(std::size_t row, double number)
{
    std::get<1>(writable())[row] = number;
    if (isNull(row))
        writableMissing()[row] = 0;
    if (!digits(row).empty())
        writableExtras().digits[row].clear();
}

Column Column::selected(const std::vector<std::size_t> &order) const
{
    Column result(type());
    result.reserve(order.size());
    for (const std::size_t row : order)
        result.appendFrom(*this, row);
    return result;
}

std::optional<double> Column::asNumber(std::size_t row) const
{
    checkpoint();
    if (row >= size() || isNull(row))
        return std::nullopt;
    switch (type()) {
    case FieldType::Time: return static_cast<double>(times()[row]);
    case FieldType::Number: return numbers()[row];
    case FieldType::Boolean: return booleans()[row] ? 1.0 : 0.0;
    case FieldType::String: break;
    }
    const std::string &text = strings()[row];
    double number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (text.empty() || error != std::errc{} || end != text.data() + text.size())
        return std::nullopt;
    return number;
}

bool operator==(const Column &a, const Column &b)
{
    if (a.m_data->index() != b.m_data->index() || a.size() != b.size())
        return false;
    for (std::size_t row = 0, rows = a.size(); row < rows; ++row) {
        if (a.isNull(row) != b.isNull(row) || a.digits(row) != b.digits(row))
            return false;
    }
    if (!a.hasNulls())
        return *a.m_data == *b.m_data;
    return std::visit(
        [&](const auto &values) {
            const auto &others = std::get<std::decay_t<decltype(values)>>(*b.m_data);
            for (std::size_t row = 0; row < values.size(); ++row) {
                if (!a.isNull(row) && values[row] != others[row])
                    return false;
            }
            return true;
        },
        *a.m_data);
}

Result<void> checkColumnLengths(std::span<const Frame> frames)
{
    for (const Frame &frame : frames) {
        for (const Field &field : frame.fields) {
            checkpoint();
            const Column &column = field.values;
            if (column.size() != frame.rows())
                return fail(ErrorCode::InvalidInput,
                            userText("frames.columnLengthMismatch", u"expected columns of equal length, got %1 and %2 rows"_s, frame.rows(),
                                     column.size()));
            for (std::size_t row = 0; column.hasNested() && row < column.size(); ++row) {
                if (const Frame *nested = column.nested(row); nested && (row == 0 || nested != column.nested(row - 1)))
                    TRY(checkColumnLengths({nested, 1}));
            }
        }
    }
    return {};
}

Field plainField(std::string name, Column values)
{
    Field field;
    field.name = std::move(name);
    field.values = std::move(values);
    return field;
}

} // namespace mdash
