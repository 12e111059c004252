// A hidden field can still appear in a link, a tooltip or a colour, and each type of panel has its own ways. So this file does not try to
// know them: it takes away what seems unused, and keeps the edit if the panel is drawn as before.
#include "features/views/panels/visibledata.h"

#include "api/views/panelviewjson.h"
#include "base/regexbudget.h"
#include "features/views/panels/panelrun.h"
#include "frames/transformcontext.h"
#include "panels/fields/viewreduce.h"
#include "panels/fields/viewvalue.h"
#include "panels/views/redranges.h"
#include "panels/views/view.h"
#include "panels/views/viewlegend.h"
#include "panels/views/viewtable.h"

#include <cmath>
#include <map>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct FieldPlace
{
    std::size_t frame, field;
};
using FieldPlaces = std::vector<FieldPlace>;

/// Keeps the place of a withheld field, because colours and links count the fields.
Field placeholderField(std::size_t rows)
{
    Field field = plainField({}, Column(FieldType::String));
    field.config.extraJson = R"({"custom":{"hideFrom":{"viz":true}}})";
    for (std::size_t row = 0; row < rows; ++row)
        field.values.appendNull();
    return field;
}

/// Keeps only the type, and which rows have a value.
Column blankedColumn(const Column &values)
{
    Column blank(values.type());
    for (std::size_t row = 0; row < values.size(); ++row) {
        if (values.isNull(row) || values.type() != FieldType::String)
            blank.appendNull();
        else
            blank.append(std::string());
    }
    return blank;
}

/// Keeps only which rows are equal.
Column pseudonymisedColumn(const Column &values)
{
    std::map<Reduced, std::size_t> numbers;
    Column result(values.type());
    for (std::size_t row = 0; row < values.size(); ++row) {
        const bool isNaN = values.type() == FieldType::Number && std::isnan(values.numbers()[row]);
        if (values.isNull(row) || isNaN || (values.type() != FieldType::String && values.type() != FieldType::Number)) {
            result.appendFrom(values, row);
            continue;
        }
        const std::size_t number = numbers.emplace(valueAt(values, row), numbers.size() + 1).first->second;
        if (values.type() == FieldType::String)
            result.append(std::to_string(number));
        else
            result.append(static_cast<double>(number));
    }
    return result;
}

/// Keeps the least and the greatest number, in the first two rows.
Column extremesOf(const Column &values)
{
    Column result = blankedColumn(values);
    const Reduced least = reduce(values, "min"), greatest = reduce(values, "max");
    if (values.type() != FieldType::Number || values.size() < 3 || !numberOfValue(least))
        return values;
    result.setNumber(0, *numberOfValue(least));
    result.setNumber(1, *numberOfValue(greatest));
    return result;
}

/// One row from which @p reducer gets the same result, or two for a reducer that takes a difference.
Column columnOfTotal(const Column &values, std::string_view reducer, bool startsAtZero)
{
    if (values.size() < 2)
        return values;
    const Reduced total = values.type() == FieldType::Number || values.type() == FieldType::String ? reduce(values, reducer) : Reduced();
    if (const auto *number = std::get_if<double>(&total); number && values.type() == FieldType::Number)
        return startsAtZero ? Column::numbers({0, *number}) : Column::numbers({*number});
    if (std::holds_alternative<LongNumber>(total) || (std::holds_alternative<std::string>(total) && !startsAtZero))
        return startsAtZero ? columnOf({0.0, total}) : columnOf({total});
    return startsAtZero ? values.selected({0, values.size() - 1}) : values.selected({values.size() - 1});
}

class Withholding
{
public:
    Withholding(const PanelModel &panel, Frames frames, const ViewContext &context)
        : m_panel(panel), m_context(context), m_data{std::move(frames)},
          m_resolved(resolveFieldOptions(m_data.frames, panel.fieldConfig, {}, context, m_ignoredNotices))
    {}

    VisibleData run() &&
    {
        withholdInNestedTables();
        withholdUnusedFields();
        withholdMaskedTexts();
        withholdNames();
        withholdLabels();
        if (showsSingleValues(m_panel))
            withholdReducedRows();
        if (m_data.isChanged)
            removePlaceholders();
        return std::move(m_data);
    }

private:
    [[nodiscard]] std::string drawn(const Frames &frames) const
    {
        PanelView view = buildPanelView(m_panel, frames, m_context);
        withholdHiddenSeries(view.body);
        view.notices.clear();
        std::string text;
        JsonWriter json(text);
        writePanelView(json, view);
        return text;
    }

    /// Keeps the result of @p edit if the panel looks the same with it.
    bool attempt(const std::function<void(Frames &)> &edit)
    {
        Frames edited = m_data.frames;
        edit(edited);
        if (edited == m_data.frames)
            return true;
        if (m_original.empty())
            m_original = drawn(m_data.frames);
        ++m_drawings;
        if (drawn(edited) != m_original)
            return false;
        m_data = {std::move(edited), true};
        return true;
    }

    [[nodiscard]] bool isHidden(const PanelField &field) const
    {
        if (m_panel.type == "table")
            return isHiddenInTable(field);
        const view::Hidden hidden = readHidden(field.options.custom);
        return hidden.viz && (m_panel.type != "timeseries" || hidden.tooltip || m_panel.options["tooltip"]["mode"].string() == "none");
    }

    /// By name, so that a column of many frames takes one drawing.
    [[nodiscard]] std::map<std::string, FieldPlaces> doubtfulFields() const
    {
        const QString type = QString::fromStdString(m_panel.type);
        const bool drawsAll = QStringList{u"table"_s, u"state-timeline"_s, u"status-history"_s}.contains(type);
        const bool drawsNumbers = QStringList{u"timeseries"_s, u"trend"_s, u"heatmap"_s, u"histogram"_s, u"barchart"_s}.contains(type);
        const bool reduces = showsSingleValues(m_panel);
        const auto isReduced = reducedFieldsOf({m_panel, m_resolved, m_context});
        std::map<std::string, FieldPlaces> doubtful;
        for (std::size_t i = 0; i < m_resolved.size(); ++i) {
            for (std::size_t k = 0; k < m_resolved[i].fields.size(); ++k) {
                const PanelField &field = m_resolved[i].fields[k];
                const bool isFirstTime = &field == m_resolved[i].first(FieldType::Time);
                if (isHidden(field) || (!drawsAll && !isFirstTime && !(field.isNumber() && (reduces ? isReduced(field) : drawsNumbers))))
                    doubtful[field.name].push_back({i, k});
            }
        }
        return doubtful;
    }

    static void replaceByPlaceholders(Frames &frames, const FieldPlaces &places)
    {
        for (const auto &[frame, field] : places) {
            std::vector<Field> &fields = frames[frame].fields;
            fields[field] = placeholderField(frames[frame].rows());
            const auto hasValues = [](const Field &each) { return each.type() != FieldType::Time && !isPlaceholder(each); };
            if (std::ranges::none_of(fields, hasValues)) // the frame's name is that of its series
                frames[frame].name.clear();
        }
    }

    [[nodiscard]] static bool isPlaceholder(const Field &field) { return field.name.empty() && field.config == placeholderField(0).config; }

    void withholdUnusedFields()
    {
        const auto doubtful = doubtfulFields();
        FieldPlaces all;
        for (const auto &[name, places] : doubtful)
            all.insert(all.end(), places.begin(), places.end());
        if (attempt([&](Frames &frames) { replaceByPlaceholders(frames, all); }))
            return;
        for (const auto &each : doubtful) {
            const FieldPlaces &places = each.second;
            const auto replace = [&](Frames &frames) { replaceByPlaceholders(frames, places); };
            const auto attemptColumns = [&](Column (*edit)(const Column &)) {
                return attempt([&](Frames &frames) {
                    for (const auto &[frame, field] : places)
                        frames[frame].fields[field].values = edit(frames[frame].fields[field].values);
                });
            };
            if (m_drawings < mostDrawings) {
                if (!attempt(replace) && !attemptColumns(blankedColumn))
                    attemptColumns(extremesOf); // a gauge takes its range from all fields
            } else if (isHidden(m_resolved[places.front().frame].fields[places.front().field])) {
                replace(m_data.frames);
                m_data.isChanged = true;
            }
        }
    }

    /// Calls @p edit for each field, in one attempt.
    bool attemptOnFields(const std::function<void(Field &, const PanelField &)> &edit)
    {
        return attempt([&](Frames &frames) {
            for (std::size_t i = 0; i < frames.size(); ++i) {
                for (std::size_t k = 0; k < frames[i].fields.size(); ++k)
                    edit(frames[i].fields[k], m_resolved[i].fields[k]);
            }
        });
    }

    /// A value mapping may replace a text in order to mask it. Other mappings also give a colour, for which the text must stay.
    void withholdMaskedTexts()
    {
        attemptOnFields([this](Field &field, const PanelField &resolved) {
            if (field.type() != FieldType::String || resolved.options.mappings.isEmpty())
                return;
            const ValueDisplay display(resolved, m_context);
            Column texts(FieldType::String);
            for (std::size_t row = 0; row < field.values.size(); ++row) {
                if (field.values.isNull(row)) {
                    texts.appendNull();
                    continue;
                }
                const std::string &text = field.values.strings()[row];
                const ShownValue shown = display.show(text);
                const ShownValue again = display.show(shown.text);
                texts.append(again.text == shown.text && again.colour == shown.colour ? shown.text : text);
            }
            field.values = std::move(texts);
        });
    }

    /// Those that the data source gave, where the panel has replaced them.
    void withholdNames()
    {
        attempt([this](Frames &frames) {
            for (std::size_t i = 0; i < frames.size(); ++i) {
                for (std::size_t k = 0; k < frames[i].fields.size(); ++k) {
                    std::string &name = frames[i].fields[k].config.displayNameFromDS;
                    if (name.empty() || name == m_resolved[i].fields[k].name)
                        continue;
                    if (frames[i].name == name)
                        frames[i].name = m_resolved[i].fields[k].name;
                    name = m_resolved[i].fields[k].name;
                }
            }
        });
    }

    /// Those that the name of their series does not show. A link may need some of them.
    void withholdLabels()
    {
        std::set<std::string> keys;
        const auto attemptKey = [&](const std::optional<std::string> &only) {
            return attemptOnFields([&](Field &field, const PanelField &resolved) {
                if (!field.labels)
                    return;
                std::erase_if(*field.labels, [&](const auto &label) {
                    const bool isUnnamed = resolved.name.find(label.second) == std::string::npos;
                    if (isUnnamed && !only)
                        keys.insert(label.first);
                    return isUnnamed && only.value_or(label.first) == label.first;
                });
            });
        };
        if (attemptKey(std::nullopt))
            return;
        for (auto key = keys.begin(); key != keys.end() && m_drawings < mostDrawings; ++key)
            attemptKey(*key);
    }

    /// The rows behind a total, unless the panel draws them as a sparkline. Each attempt suits some of the reducers.
    void withholdReducedRows()
    {
        const JsonValue options = m_panel.options["reduceOptions"];
        if (options["values"].boolean()) {
            attempt([limit = static_cast<std::size_t>(options["limit"].integer(25))](Frames &frames) {
                for (Frame &frame : frames)
                    keepFirstRows(frame, limit);
            });
            return;
        }
        const std::vector<JsonValue> reducers = options["calcs"].elements();
        const std::string_view reducer = reducers.empty() ? "lastNotNull" : reducers.front().string();
        const auto attemptTotals = [&](bool startsAtZero) {
            return attemptOnFields(
                [&](Field &field, const PanelField &) { field.values = columnOfTotal(field.values, reducer, startsAtZero); });
        };
        if (!attemptTotals(false) && !attemptTotals(true))
            attemptOnFields([](Field &field, const PanelField &) { field.values = pseudonymisedColumn(field.values); });
    }

    void withholdInNestedTables()
    {
        for (Frame &frame : m_data.frames) {
            for (Field &field : frame.fields) {
                for (std::size_t row = 0; field.values.hasNested() && row < field.values.size(); ++row)
                    withholdInNestedTable(field.values, row);
            }
        }
    }

    /// Also gives the row a frame of its own.
    void withholdInNestedTable(Column &column, std::size_t row)
    {
        if (!column.nested(row))
            return;
        Frame table = *column.nested(row);
        for (Field &field : table.fields) {
            if (!column.nestedRows(row).empty())
                field.values = field.values.selected(column.nestedRows(row));
        }
        if (table.meta.type != "table") { // a sparkline shows only numbers
            table.name.clear();
            for (Field &field : table.fields)
                field = plainField({}, field.values);
        }
        const PanelFrames resolved = resolveFieldOptions({table}, m_panel.fieldConfig, {.nested = true}, m_context, m_ignoredNotices);
        for (std::size_t k = 0; table.meta.type == "table" && k < table.fields.size(); ++k) {
            if (isHiddenInTable(resolved.front().fields[k]))
                table.fields[k] = placeholderField(table.rows());
        }
        column.setNested(row, std::make_shared<const Frame>(std::move(table)));
    }

    void removePlaceholders()
    {
        attempt([](Frames &frames) {
            for (Frame &frame : frames)
                std::erase_if(frame.fields, isPlaceholder);
        });
    }

    static constexpr int mostDrawings = 100;

    const PanelModel &m_panel;
    const ViewContext &m_context;
    std::vector<Notice> m_ignoredNotices;
    VisibleData m_data;
    const PanelFrames m_resolved; // of the frames before any edit
    std::string m_original;
    int m_drawings = 0;
};

} // namespace

VisibleData visibleDataOf(PanelModel panel, Frames frames, const ViewContext &context)
{
    if (showsNoData(panel.type) || frames.empty())
        return {{}, !frames.empty()};
    const std::vector<JsonValue> steps = std::exchange(panel.transformations, {});
    std::vector<Notice> notices;
    addFrameNotices(frames, notices);
    const auto failed = [](const Error &error) { return VisibleData{{Frame{.meta = {.notices = {{"error", error.detail}}}}}, true}; };
    if (const auto equal = checkColumnLengths(frames); !equal)
        return failed(equal.error());
    auto visible = withRegexBudget([&]() -> Result<VisibleData> {
        Frames shown = transformedForPanel(std::move(frames), steps, context, notices);
        return Withholding(panel, std::move(shown), context).run();
    });
    if (!visible)
        return failed(visible.error());
    if (!steps.empty() && !notices.empty()) { // the transformations do not run again to repeat them
        Frame &first = visible->frames.empty() ? visible->frames.emplace_back() : visible->frames.front();
        first.meta.notices = std::move(notices);
    }
    visible->isChanged = visible->isChanged || !steps.empty();
    return *std::move(visible);
}

} // namespace mdash
