#include "features/datasources/queries/sparsetable.h"

#include "features/datasources/queries/querymodel.h"
#include "frames/reducers.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr std::size_t maxSparseCells = 2'000'000, maxSparseColumns = 1'000;

Column sparseTexts(const Column &column)
{
    Column texts(FieldType::String);
    for (std::size_t row = 0; row < column.size(); ++row)
        column.isNull(row) ? texts.appendNull() : texts.append(textOfValue(valueAt(column, row)));
    return texts;
}

} // namespace

bool SparseTable::isFull() const
{
    return m_rows * m_columns.size() >= maxSparseCells;
}

Column *SparseTable::columnFor(const std::string &name, FieldType type)
{
    if (isFull() || (m_columns.size() >= maxSparseColumns && !m_columns.contains(name))) {
        m_isCut = true;
        return nullptr;
    }
    const auto [it, isNew] = m_columns.emplace(name, m_columns.size());
    if (isNew)
        m_frame.fields.push_back(plainField(name, Column(type)));
    Column &column = m_frame.fields[it->second].values;
    if (column.size() > m_rows)
        return nullptr;
    if (column.size() == 0)
        column = Column(type);
    else if (column.type() != type && column.type() != FieldType::String)
        column = sparseTexts(column);
    while (column.size() < m_rows)
        column.appendNull();
    return &column;
}

void SparseTable::set(const std::string &name, const JsonValue &value)
{
    if (value.isNull()) {
        if (m_rows == 0 && !m_columns.contains(name))
            std::ignore = columnFor(name, FieldType::Number); // reserves the column's position
        return;
    }
    Column *column = columnFor(name, value.isNumber() ? FieldType::Number : value.isBool() ? FieldType::Boolean : FieldType::String);
    if (column && column->type() == FieldType::String)
        column->append(textSetting(value));
    else if (column)
        value.isBool() ? column->append(value.boolean()) : appendNumber(*column, exactNumber(value));
}

void SparseTable::setText(const std::string &name, std::string text)
{
    if (Column *column = columnFor(name, FieldType::String))
        column->append(std::move(text));
}

void SparseTable::setTime(const std::string &name, std::optional<std::int64_t> millis)
{
    if (Column *column = columnFor(name, FieldType::Time))
        millis && column->type() == FieldType::Time ? column->append(*millis) : column->appendNull();
}

void SparseTable::endRow()
{
    if (std::ranges::any_of(m_frame.fields, [this](const Field &field) { return field.values.size() > m_rows; }))
        ++m_rows;
}

Frame SparseTable::take()
{
    for (Field &field : m_frame.fields) {
        while (field.values.size() < m_rows)
            field.values.appendNull();
    }
    if (m_isCut)
        m_frame.meta.notices.push_back(
            {"warning", userText("queries.tableTruncated", u"Only the first 1,000 columns and 2,000,000 cells are shown."_s)});
    return std::move(m_frame);
}

} // namespace mdash
