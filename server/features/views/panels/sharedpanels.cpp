#include "features/views/panels/sharedpanels.h"

#include "features/datasources/queries/responselimits.h"
#include "features/views/panels/panelrun.h"
#include "panels/queries/querytext.h"
#include "panels/upgrade/jsontree.h"
#include "panels/variables/variableoptions.h"
#include "panels/views/view.h"
#include "platform/work/work.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// The query texts as stored in the panel and as executed.
std::set<std::string, std::less<>> queryTextsOfPanel(const PanelPlan &plan, const QueryResults &results)
{
    std::set<std::string, std::less<>> texts;
    for (const PlannedQuery &planned : plan.queries) {
        if (const auto model = JsonDocument::parse(planned.query.model)) {
            texts.emplace(model->root()["expr"].string());
            texts.emplace(model->root()["target"].string());
        }
    }
    constexpr std::string_view lead = "Expr: ";
    for (const auto &[refId, result] : results) {
        for (const Frame &frame : result.frames) {
            std::string_view sent = frame.meta.executedQueryString;
            if (sent.starts_with(lead))
                sent.remove_prefix(lead.size());
            texts.emplace(sent.substr(0, sent.rfind("\nStep: ")));
        }
    }
    // A bare metric name is not hidden, because it is also the name of the data.
    std::erase_if(texts, [](const std::string &text) { return text.find_first_of("({ /*+") == std::string::npos; });
    return texts;
}

/// @p isTransformed means that another panel's transformations may have moved names into cells and labels.
void hideNamesIn(Frame &frame, const HiddenNames &names, bool isTransformed)
{
    const auto hide = [&names](std::string &text) { text = withAliases(std::move(text), names); };
    hide(frame.name);
    for (Field &field : frame.fields) {
        hide(field.name);
        hide(field.config.displayName);
        hide(field.config.displayNameFromDS);
        if (field.labels)
            std::ranges::for_each(*field.labels, hide, &Labels::value_type::second);
        if (!isTransformed || field.type() != FieldType::String)
            continue;
        Column cells(FieldType::String);
        for (std::size_t row = 0; row < field.values.size(); ++row) {
            if (field.values.isNull(row))
                cells.appendNull();
            else
                cells.append(withAliases(field.values.strings()[row], names));
        }
        field.values = std::move(cells);
    }
}

std::string filledPanelObject(const JsonValue &value, const Scope &scope)
{
    return value.isObject() ? interpolateJson(value, scope, QueryLanguage::None).value_or("{}") : std::string("{}");
}

/// Inserts variables into @p option and all below it as a panel does when it is drawn. @p format is for texts other than addresses.
void fillPanelOption(JsonTree &option, std::string_view name, const Scope &scope, std::string_view format)
{
    if (option.isString()) {
        option = name == "url" ? interpolateUrl(option.text(), scope) : interpolate(option.text(), scope, format);
    } else if (option.isArray()) {
        for (JsonTree &element : option.writableElements())
            fillPanelOption(element, name, scope, format);
    } else if (option.isObject()) {
        for (auto &[key, member] : option.writableMembers())
            fillPanelOption(member, key, scope, format);
    }
}

std::string filledPanelOptions(const JsonValue &options, const Scope &scope, std::string_view format)
{
    JsonTree filled = options.isObject() ? JsonTree(options) : JsonTree::object();
    fillPanelOption(filled, {}, scope, format);
    return filled.json();
}

} // namespace

Error sharedPanelError()
{
    return {ErrorCode::BadGateway,
            userText("panels.dataUnreadable", u"The data of this panel could not be read."_s),
            u"panels.noSharedData"_s,
            {}};
}

HiddenNames hiddenNamesOf(const PanelPlan &plan, const QueryResults &results)
{
    auto texts = queryTextsOfPanel(plan, results);
    HiddenNames names;
    for (const auto &result : results) {
        const auto hide = [&](const std::string &name) {
            if (texts.erase(name) > 0)
                names.push_back({name, result.first});
        };
        for (const Frame &frame : result.second.frames) {
            hide(frame.name);
            for (const Field &field : frame.fields) {
                hide(field.name);
                hide(field.config.displayNameFromDS);
            }
        }
    }
    // Longest first, because one query may contain another.
    std::ranges::stable_sort(names, std::greater(), [](const HiddenName &hidden) { return hidden.name.size(); });
    return names;
}

QueryResult sharedPanelData(const PanelPlan &plan, QueryResults results, const Scope &scope, const HiddenNames &names)
{
    QueryResult data = shownData(plan, std::move(results), scope, plan.zone);
    for (const UserText &notice : plan.notices) {
        if (notice.id() == cutVariableNotice({}).id())
            addNotices(data, {{"warning", notice}});
    }
    for (Frame &frame : data.frames) {
        frame.meta.executedQueryString.clear();
        frame.meta.customJson.clear();
        for (Field &field : frame.fields) {
            if (field.config.extraJson.find("\"datasourceUid\"") != std::string::npos) // visitors cannot follow a link into Explore
                field.config.extraJson = withMembersOfObject(field.config.extraJson, {{"links", "[]"}});
        }
        frame.meta.notices.assign(mayBeIncomplete(frame) ? 1 : 0,
                                  {"warning", userText("panels.dataIncomplete", u"The data of this panel may be incomplete."_s)});
        if (!names.empty())
            hideNamesIn(frame, names, !plan.borrowed.empty());
    }
    if (data.error && data.error->messageId != workFailed)
        data.error = sharedPanelError();
    return data;
}

std::shared_ptr<const PanelModel> panelWithAliases(const PanelModel &panel, const Scope &scope, const HiddenNames &names)
{
    struct Rewritten
    {
        JsonDocument style;
        PanelModel panel;
    };
    if (names.empty())
        return nullptr;
    std::string text;
    JsonWriter json(text);
    writePanelStyle(json.beginObject(), panel, scope);
    json.key("transformations").beginArray();
    for (const JsonValue &step : panel.transformations)
        json.raw(filledPanelObject(step, scope));
    json.endArray().endObject();
    const auto style = JsonDocument::parse(text).and_then(
        [&names](const JsonDocument &own) { return JsonDocument::parse(styleWithAliases(own.root(), names)); });
    if (!style)
        return nullptr;
    const auto rewritten = std::make_shared<Rewritten>(Rewritten{*style, panel});
    rewritten->panel.options = style->root()["options"];
    rewritten->panel.fieldConfig = style->root()["fieldConfig"];
    rewritten->panel.transformations = style->root()["transformations"].elements();
    return {rewritten, &rewritten->panel};
}

bool keepVisibleData(QueryResult &data, const PanelModel &panel, const PanelPlan &plan, const Scope &scope)
{
    BuiltInValues values;
    values.range = plan.time.range;
    Scope display(&scope);
    setDisplayBuiltIns(display, values, plan.interval);
    const ViewContext context{.range = plan.time.range, .zone = plan.zone, .now = plan.time.range.to, .scope = &display, .timeInfo = {}};
    VisibleData visible = visibleDataOf(panel, std::move(data.frames), context);
    data.frames = std::move(visible.frames);
    return visible.isChanged;
}

void replacePanelData(PanelPlan &plan, QueryResults &results, QueryResult data)
{
    plan = {.time = plan.time, .interval = plan.interval, .zone = plan.zone};
    results.clear();
    for (Frame &frame : data.frames) {
        if (!results.contains(frame.refId))
            plan.order.push_back(frame.refId);
        results[frame.refId].frames.push_back(std::move(frame));
    }
    if (data.error && results.empty())
        plan.errors.emplace_back(std::string(), *data.error);
    else if (data.error)
        plan.notices.emplace_back(userText("panels.dataPartlyUnreadable", u"Some of this panel's data could not be read."_s));
}

void writePanelStyle(JsonWriter &json, const PanelModel &panel, const Scope &scope)
{
    json.member("type", panel.type).member("title", interpolate(panel.title, scope, "text"));
    json.member("description", interpolate(panel.description, scope, "text")).member("transparent", panel.transparent);
    json.rawMember("options", filledPanelOptions(panel.options, scope, panel.type == "text" ? textPanelFormat(panel.options) : "text"));
    json.rawMember("fieldConfig", filledPanelOptions(panel.fieldConfig, scope, "text"));
}

void writePanelPosition(JsonWriter &json, qint64 id, const GridPos &grid)
{
    json.member("id", id)
        .key("gridPos")
        .beginObject()
        .member("x", grid.x)
        .member("y", grid.y)
        .member("w", grid.w)
        .member("h", grid.h)
        .endObject();
}

std::map<qint64, bool> allRowsOpen(const DashboardModel &dashboard)
{
    std::map<qint64, bool> open;
    for (const PanelModel &panel : dashboard.panels) {
        if (panel.isRow())
            open[panel.id] = true;
    }
    return open;
}

} // namespace mdash
