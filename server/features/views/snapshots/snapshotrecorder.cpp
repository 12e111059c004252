#include "features/views/snapshots/snapshotrecorder.h"

#include "features/views/panels/sharedpanels.h"
#include "features/views/snapshots/snapshotdata.h"
#include "features/views/snapshots/snapshotsservice.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString snapshotTimeText(const JsonValue &millis)
{
    return QDateTime::fromMSecsSinceEpoch(millis.integer(), QTimeZone::utc()).toString(Qt::ISODateWithMs);
}

/// Writes the selected texts of visible variables, without queries or other options. Data source names are not published.
void writeSnapshotVariables(JsonWriter &json, const std::vector<std::string> &lines)
{
    constexpr int hidden = 2;
    for (const std::string &line : lines) {
        const auto document = JsonDocument::parse(line);
        const JsonValue variable = document ? document->root() : JsonValue();
        const std::string_view type = variable["type"].string();
        const JsonValue texts = variable["current"]["text"];
        if (variable["hide"].integer() == hidden || type == "constant" || type == "datasource" || texts.size() == 0)
            continue;
        json.beginObject().member("type", "custom").member("name", variable["name"].string()).member("label", variable["label"].string());
        json.member("multi", texts.size() > 1).key("current").beginObject();
        json.rawMember("text", texts.json()).rawMember("value", texts.json()).endObject().endObject();
    }
}

} // namespace

void SnapshotRecorder::record(const PanelInstance &instance, const Scope &scope, PanelPlan &plan, QueryResults &results)
{
    const HiddenNames names = hiddenNamesOf(plan, results);
    QueryResult data = sharedPanelData(plan, std::exchange(results, {}), scope, names);
    replacePanelData(plan, results, {});
    if (m_bytes > SnapshotsService::maxBytes)
        return;
    const auto withoutNames = panelWithAliases(*instance.panel, scope, names);
    const PanelModel &panel = withoutNames ? *withoutNames : *instance.panel;
    if (keepVisibleData(data, panel, plan, scope))
        m_hasWithheld = true;
    std::string text;
    JsonWriter json(text);
    writePanelStyle(json, panel, scope);
    json.rawMember("datasource", R"({"type":"datasource","uid":"grafana"})").key("targets").beginArray().beginObject();
    json.member("refId", "A").member("queryType", "snapshot").member("failed", data.error.has_value()).key("time").beginObject();
    json.member<qint64>("from", plan.time.range.from.time_since_epoch().count());
    json.member<qint64>("to", plan.time.range.to.time_since_epoch().count());
    json.member("info", plan.time.info).endObject().key("snapshot").beginArray();
    for (const Frame &frame : data.frames)
        writeSnapshotFrame(json, frame);
    json.endArray().endObject().endArray();
    m_bytes += text.size();
    const std::lock_guard lock(m_mutex);
    m_members[{instance.panel->id, instance.repeatIndex.value_or(0)}] = std::move(text);
}

void SnapshotRecorder::writePlacement(JsonWriter &json, const JsonValue &place, qint64 section) const
{
    const auto panel = std::ranges::find(m_model->panels, place["id"].integer(), &PanelModel::id);
    if (m_isOfPanels || !m_model->hasSections || panel == m_model->panels.end())
        return;
    json.key("v2").beginObject().member("section", section).member("tab", panel->isTab).member("hideHeader", panel->hidesHeader);
    json.member("fillScreen", panel->fillsScreen);
    if (place["autoGrid"].isObject())
        json.rawMember("autoGrid", place["autoGrid"].json());
    json.endObject();
}

void SnapshotRecorder::writePanels(JsonWriter &json, const std::vector<JsonValue> &layout) const
{
    constexpr int heightAlone = 18;
    std::set<qint64> taken, written;
    for (const JsonValue &place : layout)
        taken.insert(place["id"].integer());
    std::map<std::pair<qint64, qint64>, qint64> newIds; // by id and repeat index
    qint64 spare = 1;
    for (const JsonValue &place : layout) {
        const qint64 id = place["id"].integer();
        const auto members = m_members.find({id, place["repeatIndex"].integer()});
        const bool isRow = place["type"].string() == "row";
        if (isRow ? m_isOfPanels : members == m_members.end())
            continue;
        while (taken.contains(spare))
            ++spare;
        const auto at = [&](const char *name) { return static_cast<int>(place[name].integer()); };
        const GridPos grid = m_isOfPanels ? GridPos{0, at("y"), gridColumns, heightAlone} : GridPos{at("x"), at("y"), at("w"), at("h")};
        const qint64 newId = written.insert(id).second ? id : spare++;
        newIds[{id, place["repeatIndex"].integer()}] = newId;
        writePanelPosition(json.beginObject(), newId, grid);
        writePlacement(json, place, newIds[{place["row"]["id"].integer(), place["row"]["repeatIndex"].integer()}]);
        if (isRow)
            json.member("type", "row").member("title", place["title"].string());
        else
            json.raw(members->second);
        json.endObject();
    }
}

Result<std::string> SnapshotRecorder::dashboard(const ViewOutline &outline) const
{
    if (m_bytes + outline.dashboard.size() + outline.annotations.size() > SnapshotsService::maxBytes)
        return fail(ErrorCode::TooLarge,
                    userText("snapshots.tooLarge",
                             u"The snapshot would be larger than %1 MiB: take a snapshot of one panel, or choose fewer series."_s,
                             SnapshotsService::maxBytes >> 20));
    return JsonDocument::parse(outline.dashboard).map([&](const JsonDocument &line) {
        const JsonValue head = line.root();
        const std::string_view events = rawMember(outline.annotations, "items");
        std::string text;
        JsonWriter json(text);
        json.beginObject().member("schemaVersion", 39).member("editable", false);
        if (m_model->hasSections)
            json.member("keepsSections", true);
        for (const char *name : {"uid", "title", "timezone", "graphTooltip"})
            json.rawMember(name, head[name].json());
        json.key("time").beginObject().member("from", snapshotTimeText(head["range"]["from"]));
        json.member("to", snapshotTimeText(head["range"]["to"])).endObject();
        json.key("annotations").beginObject().key("list").beginArray().beginObject().member("name", "Annotations").member("enable", true);
        if (!rawMember(outline.annotations, "notices").empty())
            json.member("snapshotIncomplete", true);
        json.rawMember("snapshotData", events.empty() ? "[]" : events).endObject().endArray().endObject();
        writeSnapshotVariables(json.key("templating").beginObject().key("list").beginArray(), outline.variables);
        json.endArray().endObject();
        writePanels(json.key("panels").beginArray(), head["layout"].elements());
        json.endArray().endObject();
        return text;
    });
}

} // namespace mdash
