// A hidden field can still appear in a link, a tooltip or a colour, and each type of panel has its own ways. So this file does not try to
// know them: it takes away what seems unused, and keeps the edit if the panel is drawn as before.
#include "features/views/panels/visibledata.h"

#include "api/views/panelviewjson.h"
#include "base/regexbudget.h"
#include "features/views/panels/panelrun.h"
#include "panels/fields/viewreduce.h"
#include "panels/fields/viewvalue.h"
#include "panels/views/redranges.h"
#include "panels/views/view.h"
#include "panels/views/viewlegend.h"
#include "panels/views/viewtable.h"

#include <map>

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
        withholdLabels();
        if (showsSingleValues(m_panel) && !m_panel.options["reduceOptions"]["values"].boolean())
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
        return hidden.viz && (m_panel.type != "timeseries" || hidden.tooltip);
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
        constexpr int mostDrawings = 100;
        const auto doubtful = doubtfulFields();
        FieldPlaces all;
        for (const auto &[name, places] : doubtful)
            all.insert(all.end(), places.begin(), places.end());
        if (attempt([&](Frames &frames) { replaceByPlaceholders(frames, all); }))
            return;
        for (const auto &each : doubtful) {
            const FieldPlaces &places = each.second;
            const auto replace = [&](Frames &frames) { replaceByPlaceholders(frames, places); };
            const auto blank = [&](Frames &frames) {
                for (const auto &[frame, field] : places)
                    frames[frame].fields[field].values = blankedColumn(frames[frame].fields[field].values);
            };
            if (m_drawings < mostDrawings) {
                if (!attempt(replace))
                    attempt(blank);
            } else if (isHidden(m_resolved[places.front().frame].fields[places.front().field])) {
                replace(m_data.frames);
                m_data.isChanged = true;
            }
        }
    }

    /// Calls @p edit for each field that is not withheld, in one attempt.
    void attemptOnFields(const std::function<void(Field &, const PanelField &)> &edit)
    {
        attempt([&](Frames &frames) {
            for (std::size_t i = 0; i < frames.size(); ++i) {
                for (std::size_t k = 0; k < frames[i].fields.size(); ++k) {
                    if (!isPlaceholder(frames[i].fields[k]))
                        edit(frames[i].fields[k], m_resolved[i].fields[k]);
                }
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

    /// Those that the name of their series does not show.
    void withholdLabels()
    {
        attemptOnFields([](Field &field, const PanelField &resolved) {
            if (field.labels)
                std::erase_if(*field.labels, [&](const auto &label) { return resolved.name.find(label.second) == std::string::npos; });
        });
    }

    /// The rows behind a total, unless the panel draws them as a sparkline.
    void withholdReducedRows()
    {
        const std::vector<JsonValue> reducers = m_panel.options["reduceOptions"]["calcs"].elements();
        const std::string_view reducer = reducers.empty() ? "lastNotNull" : reducers.front().string();
        attempt([&](Frames &frames) {
            for (Frame &frame : frames) {
                const std::size_t rows = frame.rows();
                for (Field &field : frame.fields) {
                    const Reduced total = field.type() == FieldType::Number ? reduce(field.values, reducer) : Reduced();
                    if (const double *number = std::get_if<double>(&total); number && rows > 1)
                        field.values = Column::numbers({*number});
                    else if (rows > 1)
                        field.values = field.values.selected({rows - 1});
                }
            }
        });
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
