#include "panels/views/tablefooter.h"

#include "base/utf8.h"
#include "panels/fields/viewvalue.h"

#include <numeric>
#include <set>

namespace mdash {
namespace {

struct FooterColumn
{
    const PanelField *field;
    ValueDisplay display;
    Column values; // of the rows that count
};

void keepFilteredRows(std::vector<FooterColumn> &columns, const std::vector<view::TableFilter> &filters)
{
    std::vector<std::size_t> rows(columns.front().values.size());
    std::iota(rows.begin(), rows.end(), std::size_t(0));
    for (const view::TableFilter &filter : filters) {
        const FooterColumn &column = columns[filter.column];
        const QString part = fromUtf8(filter.text).trimmed().toLower();
        const std::set<std::string> values(filter.values.begin(), filter.values.end());
        std::erase_if(rows, [&](std::size_t row) {
            const std::string text = column.display.show(valueAt(column.values, row)).joined();
            return (!values.empty() && !values.contains(text)) || (!part.isEmpty() && !fromUtf8(text).toLower().contains(part));
        });
    }
    for (FooterColumn &column : columns)
        column.values = column.values.selected(rows);
}

bool countsValues(std::string_view reducer)
{
    return reducer.starts_with("count") || reducer.ends_with("Count");
}

bool isListed(const JsonValue &fields, const PanelField &field)
{
    const std::vector<JsonValue> names = fields.elements();
    return names.empty() || std::ranges::any_of(names, [&](const JsonValue &name) {
               return name.string() == field.name || name.string() == field.field.name;
           });
}

void addFooter(const std::vector<FooterColumn> &columns, const JsonValue &footer, view::TableBody &body)
{
    const JsonValue reducers = footer["reducer"];
    const std::string_view reducer = reducers.isString()           ? reducers.string()
                                     : reducers.elements().empty() ? "sum"
                                                                   : reducers.elements().front().string("sum");
    if (!footer["show"].boolean() || columns.empty())
        return;
    const bool countsRows = footer["countRows"].boolean() && reducer == "count";
    for (const FooterColumn &column : columns) {
        view::Cell cell;
        const Column &values = column.values;
        if (countsRows) {
            if (body.footer.empty())
                cell.text = reducerTitle("count") + ": " + std::to_string(values.size());
        } else if (column.field->isNumber() && isListed(footer["fields"], *column.field)) {
            const Reduced value = reduce(values, reducer);
            cell.text = countsValues(reducer) ? textOfValue(value) : column.display.show(value).joined();
        } else if (body.footer.empty()) {
            cell.text = reducerTitle(reducer);
        }
        body.footer.push_back(std::move(cell));
    }
}

/// Newer dashboards name the reducers by field.
void addFieldFooters(const std::vector<FooterColumn> &columns, view::TableBody &body)
{
    for (std::size_t i = 0; i < columns.size(); ++i) {
        const PanelField &field = *columns[i].field;
        std::set<std::string_view> done;
        std::string text;
        for (const JsonValue &json : field.options.custom["footer.reducers"].elements()) {
            const std::string_view reducer = json.string();
            const bool counts = reducer == "count" || reducer == "countAll";
            const bool suitsAnyType = counts || reducer.starts_with("first") || reducer.starts_with("last") || reducer.ends_with("Count") ||
                                      reducer.ends_with("Values");
            if (!isReducer(reducer) || (!suitsAnyType && !field.isNumber()) || (reducer == "countAll" && i > 0) ||
                !done.insert(reducer).second)
                continue;
            const Reduced value = reduce(columns[i].values, reducer);
            text += (text.empty() ? "" : ", ") + reducerTitle(counts ? "count" : reducer) + ": ";
            text += countsValues(reducer) ? textOfValue(value) : columns[i].display.show(value).joined();
        }
        if (text.empty())
            continue;
        body.footer.resize(columns.size());
        body.footer[i].text = std::move(text);
    }
}

} // namespace

void addTableFooter(const std::vector<const PanelField *> &fields, const ViewInput &input, view::TableBody &body)
{
    const auto hasReducers = [](const PanelField *field) { return field->options.custom["footer.reducers"].size() > 0; };
    if (!input.options()["footer"]["show"].boolean() && std::ranges::none_of(fields, hasReducers))
        return;
    std::vector<FooterColumn> columns;
    columns.reserve(fields.size());
    for (const PanelField *field : fields)
        columns.push_back({field, ValueDisplay(*field, input.context), field->field.values});
    std::ranges::copy_if(input.context.footerFilters, std::back_inserter(body.footerFilters),
                         [&](const view::TableFilter &each) { return each.column < columns.size(); }); // a refresh can remove columns
    if (!body.footerFilters.empty())
        keepFilteredRows(columns, body.footerFilters);
    addFooter(columns, input.options()["footer"], body);
    addFieldFooters(columns, body);
}

} // namespace mdash
