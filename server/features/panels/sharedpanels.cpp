#include "features/panels/sharedpanels.h"

#include "features/panels/panelrun.h"
#include "panels/queries/querytext.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// As the panel has them, and as they were sent.
std::set<std::string, std::less<>> queryTextsOfPanel(const PanelPlan &plan, const QueryResults &answers)
{
    std::set<std::string, std::less<>> texts;
    for (const PlannedQuery &planned : plan.queries) {
        if (const auto model = JsonDocument::parse(planned.query.model)) {
            texts.emplace(model->root()["expr"].string());
            texts.emplace(model->root()["target"].string());
        }
    }
    constexpr std::string_view lead = "Expr: ";
    for (const auto &[refId, answer] : answers) {
        for (const Frame &frame : answer.frames) {
            std::string_view sent = frame.meta.executedQueryString;
            if (sent.starts_with(lead))
                sent.remove_prefix(lead.size());
            texts.emplace(sent.substr(0, sent.rfind("\nStep: ")));
        }
    }
    // The bare name of a metric is the name of its data, too.
    std::erase_if(texts, [](const std::string &text) { return text.find_first_of("({ /*+") == std::string::npos; });
    return texts;
}

} // namespace

Error sharedPanelError()
{
    return {ErrorCode::BadGateway, u"The data of this panel could not be read."_s, u"panels.noSharedData"_s, {}};
}

QueryResult sharedPanelData(const PanelPlan &plan, QueryResults answers, const Scope &scope)
{
    const auto texts = queryTextsOfPanel(plan, answers);
    for (auto &answer : answers) {
        const auto hide = [&](std::string &name) { name = texts.contains(name) ? answer.first : name; };
        for (Frame &frame : answer.second.frames) {
            frame.meta.executedQueryString.clear();
            frame.meta.customJson.clear();
            const bool isWarnedOf = std::ranges::count(frame.meta.notices, std::string("warning"), &Notice::severity) > 0;
            frame.meta.notices.assign(isWarnedOf ? 1 : 0, {"warning", "The data of this panel may be incomplete."});
            hide(frame.name);
            for (Field &field : frame.fields) {
                hide(field.name);
                hide(field.config.displayNameFromDS);
            }
        }
    }
    QueryResult data = shownData(plan, std::move(answers), scope, QTimeZone::utc());
    if (data.error)
        data.error = sharedPanelError();
    return data;
}

void replacePanelData(PanelPlan &plan, QueryResults &answers, QueryResult data)
{
    plan = {.time = plan.time, .interval = plan.interval};
    answers.clear();
    for (Frame &frame : data.frames) {
        if (!answers.contains(frame.refId))
            plan.order.push_back(frame.refId);
        answers[frame.refId].frames.push_back(std::move(frame));
    }
    if (data.error && answers.empty())
        plan.errors.emplace_back(std::string(), *data.error);
    else if (data.error)
        plan.notices.emplace_back("A part of this panel's data could not be read.");
}

void writePanelLook(JsonWriter &json, const PanelModel &panel, const Scope &scope)
{
    const auto filled = [&](const JsonValue &value) {
        return value.isObject() ? interpolateJson(value, scope, QueryLanguage::None).value_or("{}") : std::string("{}");
    };
    json.member("type", panel.type).member("title", interpolate(panel.title, scope, "text"));
    json.member("description", interpolate(panel.description, scope, "text")).member("transparent", panel.transparent);
    json.rawMember("options", filled(panel.options))
        .rawMember("fieldConfig", filled(panel.fieldConfig))
        .key("transformations")
        .beginArray();
    for (const JsonValue &step : panel.transformations)
        json.raw(filled(step));
    json.endArray();
}

void writePanelPlace(JsonWriter &json, qint64 id, const GridPos &grid)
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
