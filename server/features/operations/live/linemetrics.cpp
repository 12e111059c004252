#include "features/operations/live/linemetrics.h"

#include <algorithm>
#include <charconv>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostFrames = 100, mostFields = 1'000;

using Value = std::variant<double, std::string, bool>;

struct Line
{
    std::string measurement;
    Labels tags;
    std::vector<std::pair<std::string, Value>> values;
    std::int64_t time = 0; // ms
};

/// Takes text up to a character of @p ends that no backslash escapes; the character stays.
std::string takeName(std::string_view &rest, std::string_view ends)
{
    std::string name;
    while (!rest.empty() && ends.find(rest.front()) == std::string_view::npos) {
        if (rest.front() == '\\' && rest.size() > 1 && std::string_view(",= ").find(rest[1]) != std::string_view::npos)
            rest.remove_prefix(1);
        name += rest.front();
        rest.remove_prefix(1);
    }
    return name;
}

bool take(std::string_view &rest, char character)
{
    const bool isThere = rest.starts_with(character);
    rest.remove_prefix(isThere ? 1 : 0);
    return isThere;
}

std::optional<std::string> takeQuoted(std::string_view &rest)
{
    std::string text;
    while (!rest.empty() && rest.front() != '"') {
        if (rest.front() == '\\' && rest.size() > 1 && (rest[1] == '"' || rest[1] == '\\'))
            rest.remove_prefix(1);
        text += rest.front();
        rest.remove_prefix(1);
    }
    return take(rest, '"') ? std::optional(text) : std::nullopt;
}

std::optional<Value> takeValue(std::string_view &rest)
{
    if (take(rest, '"'))
        return takeQuoted(rest);
    std::string_view word = rest.substr(0, rest.find_first_of(", "));
    rest.remove_prefix(word.size());
    for (const std::string_view yes : {"t", "T", "true", "True", "TRUE"}) {
        if (word == yes)
            return true;
    }
    for (const std::string_view no : {"f", "F", "false", "False", "FALSE"}) {
        if (word == no)
            return false;
    }
    if (word.ends_with('i') || word.ends_with('u'))
        word.remove_suffix(1);
    double number = 0;
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
    return error == std::errc() && end == word.data() + word.size() ? std::optional<Value>(number) : std::nullopt;
}

/// Null if the line is malformed.
std::optional<Line> readLine(std::string_view rest, TimePoint now)
{
    Line line;
    line.measurement = takeName(rest, ", ");
    while (take(rest, ',')) {
        std::string name = takeName(rest, ",= ");
        if (name.empty() || !take(rest, '='))
            return std::nullopt;
        line.tags[std::move(name)] = takeName(rest, ", ");
    }
    if (line.measurement.empty() || !take(rest, ' '))
        return std::nullopt;
    do {
        std::string name = takeName(rest, ",= ");
        auto value = !name.empty() && take(rest, '=') ? takeValue(rest) : std::nullopt;
        if (!value)
            return std::nullopt;
        line.values.emplace_back(std::move(name), *std::move(value));
    } while (take(rest, ','));
    line.time = now.time_since_epoch().count();
    if (rest.empty() || !take(rest, ' ') || rest.empty())
        return rest.empty() ? std::optional(std::move(line)) : std::nullopt;
    constexpr std::int64_t nanosecondsInMillisecond = 1'000'000;
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), line.time);
    line.time /= nanosecondsInMillisecond;
    return error == std::errc() && end == rest.data() + rest.size() ? std::optional(std::move(line)) : std::nullopt;
}

std::string textOf(const Labels &tags)
{
    std::string text;
    for (const auto &[name, value] : tags)
        text += (text.empty() ? "" : ", ") + name + "=" + value;
    return text;
}

FieldType typeOf(const Value &value)
{
    return std::holds_alternative<double>(value) ? FieldType::Number : std::holds_alternative<bool>(value) ? FieldType::Boolean : FieldType::String;
}

/// The index of the field of this name and these labels, which is made if it is new.
std::size_t fieldOf(Frame &frame, const std::string &name, const std::optional<Labels> &labels, FieldType type)
{
    const auto found = std::ranges::find_if(frame.fields, [&](const Field &field) { return field.name == name && field.labels == labels; });
    if (found != frame.fields.end())
        return static_cast<std::size_t>(found - frame.fields.begin());
    frame.fields.push_back({name, labels, Column(type), {}});
    return frame.fields.size() - 1;
}

/// Fills all fields with nulls up to @p rows.
void level(Frame &frame, std::size_t rows)
{
    for (Field &field : frame.fields) {
        while (field.values.size() < rows)
            field.values.appendNull();
    }
}

/// Whether @p line fits into the last row: it is of that time, and says nothing twice.
bool fitsLastRow(const Frame &frame, const Line &line)
{
    return frame.rows() > 0 && frame.fields.front().values.times().back() == line.time
        && std::ranges::none_of(frame.fields, [&](const Field &field) { return field.labels == line.tags && field.values.size() == frame.rows(); });
}

/// False if a field has two values in the line, or values of another type before.
bool append(Frame &frame, const Line &line, bool isWide)
{
    const std::size_t labels = isWide ? 0 : fieldOf(frame, "labels", {}, FieldType::String);
    const std::size_t time = fieldOf(frame, "time", {}, FieldType::Time);
    const bool isNewRow = !isWide || !fitsLastRow(frame, line);
    const std::size_t rows = frame.rows() + (isNewRow ? 1 : 0);
    if (isNewRow)
        frame.fields[time].values.append(line.time);
    if (!isWide)
        frame.fields[labels].values.append(textOf(line.tags));
    for (const auto &[name, value] : line.values) {
        const std::size_t index = fieldOf(frame, name, isWide ? std::optional(line.tags) : std::nullopt, typeOf(value));
        Column &column = frame.fields[index].values;
        if (column.type() != typeOf(value) || column.size() >= rows)
            return false;
        while (column.size() + 1 < rows)
            column.appendNull();
        std::visit([&](const auto &content) { column.append(content); }, value);
    }
    if (!isWide)
        level(frame, rows);
    return true;
}

} // namespace

Result<Frames> readLineMetrics(std::string_view text, LineForm form, TimePoint now)
{
    std::vector<Line> lines;
    for (int number = 1; !text.empty(); ++number) {
        std::string_view row = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(row.size() + 1, text.size()));
        if (row.ends_with('\r'))
            row.remove_suffix(1);
        if (row.empty() || row.starts_with('#'))
            continue;
        auto line = readLine(row, now);
        if (!line)
            return fail(ErrorCode::InvalidInput, u"line %1: expected measurement,tag=value field=value time"_s.arg(number));
        lines.push_back(*std::move(line));
    }
    if (form == LineForm::Wide)
        std::ranges::stable_sort(lines, {}, &Line::time);
    Frames frames;
    for (const Line &line : lines) {
        auto frame = std::ranges::find(frames, line.measurement, &Frame::name);
        if (frame == frames.end())
            frame = frames.insert(frames.end(), Frame{.name = line.measurement, .refId = {}, .meta = {}, .fields = {}});
        if (!append(*frame, line, form == LineForm::Wide))
            return fail(ErrorCode::InvalidInput,
                        u"measurement %1: a field has two values in a line, or values of two types"_s.arg(QString::fromStdString(line.measurement)));
        if (frames.size() > mostFrames || frame->fields.size() > mostFields)
            return fail(ErrorCode::InvalidInput, u"expected at most %1 measurements with %2 fields each"_s.arg(mostFrames).arg(mostFields));
    }
    for (Frame &frame : frames)
        level(frame, frame.rows());
    return frames;
}

} // namespace mdash
