#include "features/operations/live/linemetrics.h"

#include <algorithm>
#include <charconv>
#include <map>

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

constexpr std::string_view blanksOfLine = " \t\v\f\r";

/// Takes text up to a blank, a line break or a character of @p ends that no backslash escapes; the character stays.
std::string takeName(std::string_view &rest, std::string_view ends)
{
    std::string name;
    while (!rest.empty() && rest.front() != '\n' && ends.find(rest.front()) == ends.npos && blanksOfLine.find(rest.front()) == ends.npos) {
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

/// Skips blanks, and says whether the line ends after them.
bool skipToLineEnd(std::string_view &rest)
{
    rest.remove_prefix(std::min(rest.find_first_not_of(blanksOfLine), rest.size()));
    return rest.empty() || rest.front() == '\n';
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
    std::string word = takeName(rest, ",");
    constexpr std::string_view booleans[] = {"t", "T", "true", "True", "TRUE", "f", "F", "false", "False", "FALSE"};
    if (std::ranges::count(booleans, word) > 0)
        return word.front() == 't' || word.front() == 'T';
    if (word.ends_with('i') || word.ends_with('u'))
        word.pop_back();
    double number = 0;
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), number);
    return error == std::errc() && end == word.data() + word.size() ? std::optional<Value>(number) : std::nullopt;
}

/// Takes the text up to the line break that is outside quotes. Null if the line is malformed.
std::optional<Line> takeLine(std::string_view &rest, TimePoint now)
{
    Line line;
    std::map<std::string, std::size_t> positions;
    line.measurement = takeName(rest, ",");
    while (take(rest, ',')) {
        std::string name = takeName(rest, ",=");
        if (name.empty() || !take(rest, '='))
            return std::nullopt;
        line.tags[std::move(name)] = takeName(rest, ",");
    }
    if (line.measurement.empty() || skipToLineEnd(rest))
        return std::nullopt;
    do {
        std::string name = takeName(rest, ",=");
        auto value = !name.empty() && take(rest, '=') ? takeValue(rest) : std::nullopt;
        if (!value)
            return std::nullopt;
        const auto [position, isNew] = positions.try_emplace(name, line.values.size());
        if (isNew)
            line.values.emplace_back();
        line.values[position->second] = {std::move(name), *std::move(value)}; // as in InfluxDB, the last of a name counts
    } while (take(rest, ','));
    line.time = now.time_since_epoch().count();
    if (skipToLineEnd(rest))
        return line;
    constexpr std::int64_t nanosecondsInMillisecond = 1'000'000;
    const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), line.time);
    rest.remove_prefix(static_cast<std::size_t>(end - rest.data()));
    line.time /= nanosecondsInMillisecond;
    return error == std::errc() && skipToLineEnd(rest) ? std::optional(std::move(line)) : std::nullopt;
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

/// The index of the field of this name, labels and type, which is made if it is new. It is never one of the first @p reserved fields.
std::size_t fieldOf(Frame &frame, std::size_t reserved, const std::string &name, const std::optional<Labels> &labels, FieldType type)
{
    const auto found =
        std::find_if(frame.fields.begin() + static_cast<std::ptrdiff_t>(reserved), frame.fields.end(),
                     [&](const Field &field) { return field.name == name && field.labels == labels && field.type() == type; });
    if (found != frame.fields.end())
        return static_cast<std::size_t>(found - frame.fields.begin());
    frame.fields.push_back({name, labels, Column(type), {}});
    return frame.fields.size() - 1;
}

void fillWithNulls(Column &column, std::size_t rows)
{
    while (column.size() < rows)
        column.appendNull();
}

/// Whether @p line fits into the last row: it is of that time, and says nothing twice.
bool fitsLastRow(const Frame &frame, const Line &line)
{
    return frame.rows() > 0 && frame.fields.front().values.times().back() == line.time
        && std::ranges::none_of(frame.fields, [&](const Field &field) { return field.labels == line.tags && field.values.size() == frame.rows(); });
}

void append(Frame &frame, const Line &line, bool isWide)
{
    const std::size_t labels = isWide ? 0 : fieldOf(frame, 0, "labels", {}, FieldType::String);
    const std::size_t time = fieldOf(frame, 0, "time", {}, FieldType::Time);
    const bool isNewRow = !isWide || !fitsLastRow(frame, line);
    const std::size_t rows = frame.rows() + (isNewRow ? 1 : 0);
    if (isNewRow)
        frame.fields[time].values.append(line.time);
    if (!isWide)
        frame.fields[labels].values.append(textOf(line.tags));
    for (const auto &[name, value] : line.values) {
        const std::size_t index = fieldOf(frame, time + 1, name, isWide ? std::optional(line.tags) : std::nullopt, typeOf(value));
        Column &column = frame.fields[index].values;
        fillWithNulls(column, rows - 1);
        std::visit([&](const auto &content) { column.append(content); }, value);
    }
}

} // namespace

Result<Frames> readLineMetrics(std::string_view text, LineForm form, TimePoint now)
{
    std::vector<Line> lines;
    for (std::string_view rest = text; !rest.empty(); take(rest, '\n')) {
        if (skipToLineEnd(rest) || rest.starts_with('#')) {
            rest.remove_prefix(std::min(rest.find('\n'), rest.size()));
            continue;
        }
        const std::string_view before = text.substr(0, text.size() - rest.size());
        auto line = takeLine(rest, now);
        if (!line)
            return fail(ErrorCode::InvalidInput,
                        u"line %1: expected measurement,tag=value field=value time"_s.arg(std::ranges::count(before, '\n') + 1));
        lines.push_back(*std::move(line));
    }
    if (form == LineForm::Wide)
        std::ranges::stable_sort(lines, {}, &Line::time);
    Frames frames;
    for (const Line &line : lines) {
        auto frame = std::ranges::find(frames, line.measurement, &Frame::name);
        if (frame == frames.end())
            frame = frames.insert(frames.end(), Frame{.name = line.measurement, .refId = {}, .meta = {}, .fields = {}});
        append(*frame, line, form == LineForm::Wide);
        if (frames.size() > mostFrames || frame->fields.size() > mostFields)
            return fail(ErrorCode::InvalidInput, u"expected at most %1 measurements with %2 fields each"_s.arg(mostFrames).arg(mostFields));
    }
    for (Frame &frame : frames) {
        for (Field &field : frame.fields)
            fillWithNulls(field.values, frame.rows());
    }
    return frames;
}

} // namespace mdash
