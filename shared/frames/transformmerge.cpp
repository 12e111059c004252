#include "frames/transformcontext.h"

#include "base/computation.h"

#include <algorithm>
#include <map>
#include <unordered_map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The table that merge() builds. A row goes into every earlier row that has the same values or none in its columns.
class MergedTable
{
public:
    explicit MergedTable(const Frames &frames)
    {
        std::vector<std::size_t> counts; // of frames, by column
        std::size_t filled = 0;
        for (const Frame &frame : frames) {
            filled += frame.fields.empty() ? 0 : 1;
            for (const Field &field : frame.fields) {
                if (!m_places.emplace(field.name, m_fields.size()).second)
                    continue;
                m_fields.push_back({field.name, std::nullopt, Column(field.type()), field.config});
                m_fields.back().config.displayName.clear();
            }
            counts.resize(m_fields.size());
            for (const auto &[place, column] : columnsOf(frame))
                ++counts[place];
        }
        for (const std::size_t count : counts)
            m_isKey.push_back(count == filled);
    }

    [[nodiscard]] bool hasKey() const { return std::ranges::find(m_isKey, true) != m_isKey.end(); }

    Result<void> add(const Frame &frame)
    {
        constexpr std::size_t mostComparisons = 100'000'000;
        const std::map<std::size_t, const Column *> columns = columnsOf(frame);
        std::vector<Value> values;
        for (std::size_t row = 0; row < frame.rows(); ++row) {
            values.clear();
            for (const auto &[place, column] : columns)
                values.push_back({place, idOf(*column, row), {column, row}});
            addRow(values);
            if (const auto fits = checkSize(m_rows, m_fields.size()); !fits)
                return fits;
            if (m_comparisons > mostComparisons)
                return fail(ErrorCode::TooLarge, userText("transformations.tooManyDuplicates",
                                                          u"too many rows have equal values in the fields that all frames share"_s));
        }
        return {};
    }

    [[nodiscard]] std::vector<Field> take()
    {
        std::vector<SourceCell> cells(m_rows);
        for (std::size_t i = 0; i < m_fields.size(); ++i) {
            for (std::size_t row = 0; row < m_rows; ++row)
                cells[row] = m_cells[row * m_fields.size() + i];
            m_fields[i].values = gatheredColumn(cells, m_fields[i].type());
        }
        return std::move(m_fields);
    }

private:
    struct Value
    {
        std::size_t place; // of its column
        std::size_t id;
        SourceCell cell;
    };

    /// By their place in the table; of fields with equal names the last one counts.
    [[nodiscard]] std::map<std::size_t, const Column *> columnsOf(const Frame &frame) const
    {
        std::map<std::size_t, const Column *> columns;
        for (const Field &field : frame.fields)
            columns[m_places.at(field.name)] = &field.values;
        return columns;
    }

    /// Equal values have equal ids; that of null is 0.
    std::size_t idOf(const Column &column, std::size_t row)
    {
        return column.isNull(row) ? 0 : m_idOfValue.emplace(keyOf(column, row), m_idOfValue.size() + 1).first->second;
    }

    void addRow(const std::vector<Value> &values)
    {
        std::string key;
        for (const Value &value : values)
            key += m_isKey[value.place] ? std::to_string(value.id) + ',' : std::string();
        std::vector<std::size_t> &candidates = m_rowsByKey[key];
        m_comparisons += candidates.size();
        bool isMerged = false;
        for (const std::size_t row : candidates)
            isMerged = fill(row, values) || isMerged;
        if (isMerged)
            return;
        candidates.push_back(m_rows++);
        m_ids.resize(m_rows * m_fields.size());
        m_cells.resize(m_ids.size());
        fill(m_rows - 1, values);
    }

    /// False, and nothing is changed, if @p row has other values.
    bool fill(std::size_t row, const std::vector<Value> &values)
    {
        checkpoint();
        const std::size_t first = row * m_fields.size();
        for (const Value &value : values) {
            if (const std::size_t id = m_ids[first + value.place]; id != 0 && id != value.id)
                return false;
        }
        for (const Value &value : values) {
            m_ids[first + value.place] = value.id;
            m_cells[first + value.place] = value.cell;
        }
        return true;
    }

    std::vector<Field> m_fields;
    std::unordered_map<std::string, std::size_t> m_places; // by name
    std::vector<bool> m_isKey; // by column: all frames have it
    std::unordered_map<std::string, std::size_t> m_idOfValue;
    std::unordered_map<std::string, std::vector<std::size_t>> m_rowsByKey;
    std::vector<std::size_t> m_ids; // row by row, as m_cells
    std::vector<SourceCell> m_cells;
    std::size_t m_rows = 0;
    std::size_t m_comparisons = 0;
};

void addFrameName(Field &field, const std::string &frameName, std::string_view mode, const std::string &label)
{
    if (frameName.empty() || mode == "drop")
        return;
    if (mode != "label") {
        field.name = field.name.empty() || field.name == "Value" ? frameName : frameName + " · " + field.name;
        return;
    }
    field.labels = field.labels.value_or(Labels{});
    field.labels->insert_or_assign(label, frameName);
}

} // namespace

Result<Frames> merge(Frames frames, const TransformContext &)
{
    if (frames.size() < 2)
        return frames;
    MergedTable table(frames);
    if (!table.hasKey())
        return frames;
    std::erase_if(frames, [](const Frame &frame) { return frame.fields.empty(); });
    for (const Frame &frame : frames) {
        if (const auto added = table.add(frame); !added)
            return tl::unexpected(added.error());
    }
    return onlyFrame({{}, combinedRefId("merge", frames), {}, table.take()});
}

Result<Frames> concatenate(Frames frames, const TransformContext &context)
{
    if (frames.size() < 2)
        return frames;
    const std::string mode = context.text("frameNameMode");
    const std::string label = context.text("frameNameLabel", "frame");
    std::size_t rows = 0;
    std::size_t columns = 0;
    for (const Frame &frame : frames) {
        rows = std::max(rows, frame.rows());
        columns += frame.fields.size();
    }
    if (const auto fits = checkSize(rows, columns); !fits)
        return tl::unexpected(fits.error());
    Frame all;
    for (Frame &frame : frames) {
        for (Field &field : frame.fields) {
            addFrameName(field, frame.name, mode, label);
            field.remembered = {};
            while (field.values.size() < rows)
                field.values.appendAbsent();
            all.fields.push_back(std::move(field));
        }
    }
    return onlyFrame(std::move(all));
}

} // namespace mdash
