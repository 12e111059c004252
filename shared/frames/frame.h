#pragma once

#include "base/clock.h"
#include "base/error.h"
#include "base/usertext.h"
#include "frames/checkedvector.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace mdash {

enum class FieldType { Time, Number, String, Boolean };

using Labels = std::map<std::string, std::string>;

struct Frame;

/// Columns limit their times to this many milliseconds before and after the epoch, so that a time plus a difference cannot overflow.
inline constexpr std::int64_t furthestMillis = 3'000'000'000'000'000'000;
/// Truncates @p millis, and limits it in the same way. NaN gives 0.
[[nodiscard]] std::int64_t wholeMillis(double millis);

/// The values of one field. Copies share the data until one of them is written (copy on write), so stages may copy freely.
/// Times are epoch milliseconds. A number may be NaN or infinite, which is not the same as missing.
/// Numbers are doubles, which serve for drawing and arithmetic. One that is too long for a double also has its digits().
/// Creating, copying and writing one are checkpoints of the thread's computation, so most loops over fields or rows need none of their own.
class Column
{
public:
    using Data = std::variant<CheckedVector<std::int64_t>, CheckedVector<double>, CheckedVector<std::string>, CheckedVector<std::uint8_t>>;

    Column() : Column(FieldType::Number) {}
    explicit Column(FieldType type);
    Column(const Column &other);
    Column(Column &&) = default;
    Column &operator=(const Column &) = default;
    Column &operator=(Column &&) = default;
    static Column times(std::vector<std::int64_t> millis);
    static Column numbers(std::vector<double> values);
    static Column strings(std::vector<std::string> values);
    /// Strings that are each valid JSON, which the API returns as the type `other`. Any change makes them plain strings.
    static Column jsonTexts(std::vector<std::string> values);
    static Column booleans(std::vector<std::uint8_t> values);

    [[nodiscard]] FieldType type() const;
    [[nodiscard]] std::size_t size() const;
    [[nodiscard]] bool isNull(std::size_t row) const { return m_missing && row < m_missing->size() && (*m_missing)[row]; }
    /// A null that a join or merge left where its input had no row. Arithmetic takes other nulls as 0, and these as NaN.
    [[nodiscard]] bool isAbsent(std::size_t row) const;
    [[nodiscard]] bool isJson() const { return m_isJson; }
    [[nodiscard]] bool hasNested() const;
    [[nodiscard]] bool hasDigits() const;
    [[nodiscard]] bool hasNulls() const { return static_cast<bool>(m_missing); }

    /// Typed access to all values; a null row holds an unspecified value. Another type, or a row beyond the last, throws.
    [[nodiscard]] const CheckedVector<std::int64_t> &times() const { return std::get<0>(*m_data); }
    [[nodiscard]] const CheckedVector<double> &numbers() const { return std::get<1>(*m_data); }
    [[nodiscard]] const CheckedVector<std::string> &strings() const { return std::get<2>(*m_data); }
    [[nodiscard]] const CheckedVector<std::uint8_t> &booleans() const { return std::get<3>(*m_data); }

    /// The exact text of a long number, see longDigits(). Empty for any other value.
    [[nodiscard]] std::string_view digits(std::size_t row) const;

    void append(std::int64_t millis);
    void append(double number);
    /// Also keeps the digits of @p written, the text that @p number was read from, if it is a long number. Nothing becomes null.
    void appendNumber(std::optional<double> number, std::string_view written);
    void append(std::string text);
    void append(bool truth);
    void appendNull();
    void appendAbsent();
    /// Appends row @p row of @p other, which has the same type.
    void appendFrom(const Column &other, std::size_t row);
    void reserve(std::size_t rows);
    void setNull(std::size_t row);
    void setNumber(std::size_t row, double number);

    /// The rows in @p order, e.g. for sorting and filtering.
    [[nodiscard]] Column selected(const std::vector<std::size_t> &order) const;
    /// The value as a number: numbers as they are, times as ms, booleans as 0 or 1, strings if they are a number; else nullopt.
    [[nodiscard]] std::optional<double> asNumber(std::size_t row) const;

    /// The rows that a value sums up: the series of a sparkline, or a nested table; else nullptr. They follow it through appendFrom().
    [[nodiscard]] const Frame *nested(std::size_t row) const;
    /// The rows of nested() that belong to @p row, where several share one frame. Empty if all do.
    [[nodiscard]] const std::vector<std::size_t> &nestedRows(std::size_t row) const;
    void setNested(std::size_t row, std::shared_ptr<const Frame> frame, std::vector<std::size_t> rows = {});

    friend bool operator==(const Column &a, const Column &b);

private:
    struct Extras;

    Data &writable();
    std::vector<std::uint8_t> &writableMissing();
    Extras &writableExtras();

    std::shared_ptr<Data> m_data;
    std::shared_ptr<std::vector<std::uint8_t>> m_missing; // by row, not 0 if null; nullptr = no nulls
    std::shared_ptr<Extras> m_extras; // nullptr = none
    bool m_isJson = false;
};

/// What a data source says about a field. The dashboard's own field options are resolved later, in shared/panels.
struct FieldConfig
{
    std::string displayName;       // set by a dashboard or transformation: wins over everything
    std::string displayNameFromDS; // the data source's series name
    std::string unit;
    std::optional<double> decimals;
    std::optional<double> min;
    std::optional<double> max;
    std::optional<double> intervalMs; // distance of points, on time fields
    std::string extraJson;            // further members as an object's text ("{…}"), passed through to API clients; or empty

    friend bool operator==(const FieldConfig &, const FieldConfig &) = default;
};

/// The display name by which a transformation found a field. Later ones use it again: see rememberedNames().
struct RememberedName
{
    std::string text;
    bool amongFrames = false; // there was more than one frame

    friend bool operator==(const RememberedName &, const RememberedName &) { return true; } // not part of the data
};

struct Field
{
    std::string name;
    std::optional<Labels> labels; // engaged but empty is written as {}
    Column values;
    FieldConfig config;
    RememberedName remembered{};

    [[nodiscard]] FieldType type() const { return values.type(); }
    friend bool operator==(const Field &, const Field &) = default;
};

/// A field with that name and nothing else.
[[nodiscard]] Field plainField(std::string name, Column values);

struct Notice
{
    std::string severity; // info, warning, error
    UserText text;
    friend bool operator==(const Notice &, const Notice &) = default;
};

struct FrameMeta
{
    std::string type; // timeseries-multi, timeseries-wide, table, … ; empty = not said
    std::string resultType; // meta.custom.resultType of Prometheus: matrix, vector, scalar, string, exemplar
    std::string executedQueryString;
    std::string preferredVisualisationType;
    std::string customJson; // other members of meta.custom as an object's text; or empty
    std::vector<Notice> notices;
    friend bool operator==(const FrameMeta &, const FrameMeta &) = default;
};

/// Columns as `/api/ds/query` answers them. Transformations and panels refuse a frame that fails checkColumnLengths().
/// The lengths differ while it is being built, so it is reading a row that a column lacks that throws.
struct Frame
{
    std::string name;
    std::string refId;
    FrameMeta meta;
    CheckedVector<Field> fields;

    [[nodiscard]] std::size_t rows() const { return fields.empty() ? 0 : fields.front().values.size(); }
    friend bool operator==(const Frame &, const Frame &) = default;
};

using Frames = std::vector<Frame>;

/// Fails if the columns of a frame, or of one that is nested in it, differ in length.
[[nodiscard]] Result<void> checkColumnLengths(std::span<const Frame> frames);

} // namespace mdash
