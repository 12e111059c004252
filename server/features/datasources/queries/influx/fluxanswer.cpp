#include "base/csvrow.h"
#include "base/utf8.h"
#include "features/datasources/queries/framevalues.h"
#include "features/datasources/queries/influx/influxanswer.h"
#include "features/datasources/queries/responselimits.h"

#include <QDateTime>

#include <charconv>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Row = std::vector<std::string>;

FieldType typeOf(std::string_view datatype)
{
    if (datatype == "double" || datatype == "long" || datatype == "unsignedLong")
        return FieldType::Number;
    if (datatype == "boolean")
        return FieldType::Boolean;
    return datatype.starts_with("dateTime") ? FieldType::Time : FieldType::String;
}

void append(Column &column, const std::string &cell)
{
    double number = 0;
    if (cell.empty() && column.type() != FieldType::String) {
        column.appendNull();
        return;
    }
    switch (column.type()) {
    case FieldType::String: column.append(cell); return;
    case FieldType::Boolean: column.append(cell == "true"); return;
    case FieldType::Time: {
        const QDateTime time = QDateTime::fromString(fromUtf8(cell), Qt::ISODateWithMs);
        time.isValid() ? column.append(static_cast<std::int64_t>(time.toMSecsSinceEpoch())) : column.appendNull();
        return;
    }
    case FieldType::Number:
        if (std::from_chars(cell.data() + (cell.starts_with('+') ? 1 : 0), cell.data() + cell.size(), number).ec == std::errc{})
            column.appendNumber(number, cell);
        else
            column.appendNull();
        return;
    }
}

/// The annotations and the header row of the tables that follow.
struct FluxHeader
{
    Row names, types, groups, defaults;

    static const std::string &cell(const Row &row, std::size_t index)
    {
        static const std::string none;
        return index < row.size() ? row[index] : none;
    }
    [[nodiscard]] std::size_t indexOf(std::string_view name) const
    {
        return static_cast<std::size_t>(std::ranges::find(names, name) - names.begin());
    }
    [[nodiscard]] bool has(std::string_view name) const { return indexOf(name) < names.size(); }
    [[nodiscard]] bool isGroup(std::size_t index) const { return cell(groups, index) == "true"; }
    [[nodiscard]] FieldType typeAt(std::size_t index) const { return typeOf(cell(types, index)); }
    [[nodiscard]] const std::string &valueAt(const Row &row, std::size_t index) const
    {
        return cell(row, index).empty() ? cell(defaults, index) : cell(row, index);
    }
    /// The first columns number the results and tables. A tag may have the same name.
    [[nodiscard]] bool isData(std::size_t index) const
    {
        return !names[index].empty() && !(index == 1 && names[index] == "result") &&
               !(index <= 2 && names[index] == "table" && !isGroup(index));
    }
    /// The bounds of the query's time range, which would give a series another identity at each evaluation.
    [[nodiscard]] bool isBound(std::size_t index) const { return names[index] == "_start" || names[index] == "_stop"; }
    /// A failure is a table of its own, with the columns `error` and `reference`.
    [[nodiscard]] bool isFailure() const { return has("error") && !has("table"); }
};

/// A frame without rows, and the column of the response that each of its fields takes.
struct FluxTable
{
    Frame frame;
    std::vector<std::size_t> columns;

    void addFields(const FluxHeader &header)
    {
        for (const std::size_t column : columns)
            frame.fields.push_back(plainField(header.names[column], Column(header.typeAt(column))));
    }
};

std::string takeFluxLabel(Labels &labels, const std::string &name, const std::string &fallback)
{
    const auto label = labels.extract(name);
    return label ? label.mapped() : fallback;
}

FluxTable fluxTableOf(const FluxHeader &header, const Row &row)
{
    FluxTable table;
    Labels labels;
    std::vector<std::size_t> keys;
    for (std::size_t i = 0; i < header.names.size(); ++i) {
        if (!header.isData(i) || (header.isGroup(i) && header.isBound(i)))
            continue;
        (header.isGroup(i) ? keys : table.columns).push_back(i);
        if (header.isGroup(i) && !header.valueAt(row, i).empty())
            labels.emplace(header.names[i], header.valueAt(row, i));
    }
    table.frame.name = takeFluxLabel(labels, "_measurement", {});
    if (table.columns.empty()) { // after keep() of the group key alone
        table.columns = keys;
        labels.clear();
    }
    // Panels and rules take the first time as that of the row.
    std::ranges::stable_sort(table.columns, {}, [&](std::size_t i) {
        return header.names[i] == "_time" ? 0 : header.typeAt(i) == FieldType::Time ? 1 : 2;
    });
    table.addFields(header);
    std::vector<Field> &fields = table.frame.fields;
    if (fields.size() == 2 && fields[0].name == "_time" && fields[1].name == "_value") {
        fields[0].name = "Time";
        fields[1].name = takeFluxLabel(labels, "_field", "Value");
    }
    for (Field &field : fields) {
        if (field.type() != FieldType::Time)
            field.labels = labels;
    }
    return table;
}

/// Reads tables one after the other. Annotations hold until the next ones.
class FluxReader
{
public:
    FluxReader(std::string_view text, const InfluxTarget &target) : m_text(text), m_target(target) {}

    Result<Frames> read()
    {
        bool needsHeader = true;
        while (!m_text.empty()) {
            Row row = takeCsvRow(m_text).cells;
            if (row.size() == 1 && row.front().empty()) {
                needsHeader = true;
            } else if (row.front().starts_with('#')) {
                annotate(row);
                needsHeader = true;
            } else if (std::exchange(needsHeader, false)) {
                m_header.names = std::move(row);
                m_tableId.clear();
            } else if (m_header.isFailure()) {
                return fail(ErrorCode::InvalidInput, fromUtf8(FluxHeader::cell(row, m_header.indexOf("error"))), u"query.upstream"_s);
            } else {
                add(row);
            }
            if (m_frames.size() > m_target.mostSeries)
                return tooManySeries(m_target.mostSeries);
        }
        return std::move(m_frames);
    }

private:
    void annotate(const Row &row)
    {
        if (row.front() == "#datatype")
            m_header.types = row;
        else if (row.front() == "#group")
            m_header.groups = row;
        else if (row.front() == "#default")
            m_header.defaults = row;
    }

    void add(const Row &row)
    {
        const std::string id = FluxHeader::cell(row, m_header.indexOf("result")) + '/' + FluxHeader::cell(row, m_header.indexOf("table"));
        if (id != m_tableId) {
            m_tableId = id;
            FluxTable table = fluxTableOf(m_header, row);
            table.frame.refId = m_target.refId;
            table.frame.meta.executedQueryString = m_target.text;
            m_frames.push_back(std::move(table.frame));
            m_columns = std::move(table.columns);
        }
        for (std::size_t i = 0; i < m_columns.size(); ++i)
            append(m_frames.back().fields[i].values, m_header.valueAt(row, m_columns[i]));
    }

    std::string_view m_text;
    const InfluxTarget &m_target;
    FluxHeader m_header;
    std::string m_tableId;
    std::vector<std::size_t> m_columns;
    Frames m_frames;
};

} // namespace

Result<Frames> parseFluxAnswer(const std::string &body, int status, const InfluxTarget &target)
{
    if (status < 300)
        return FluxReader(repairedUtf8(body), target).read();
    const auto document = JsonDocument::parse(body);
    const std::string_view words = document ? document->root()["message"].string(document->root()["error"].string()) : std::string_view{};
    if (status == 401 || status == 403)
        return fail(ErrorCode::BadGateway, userText("influxdb.tokenRejected", u"InfluxDB rejected the token (HTTP status %1)"_s, status),
                    u"query.upstream"_s);
    if (words.empty())
        return fail(
            ErrorCode::BadGateway,
            userText("influxdb.unexpectedResponse", u"The data source did not return a valid InfluxDB response (HTTP status %1)"_s, status),
            u"query.upstream"_s);
    return fail(status < 500 ? ErrorCode::InvalidInput : ErrorCode::BadGateway, fromUtf8(words), u"query.upstream"_s);
}

} // namespace mdash
