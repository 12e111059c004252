#include "features/views/snapshots/snapshotdata.h"

#include "api/framejson.h"
#include "base/try.h"
#include "features/views/panels/sharedpanels.h"
#include "panels/fields/viewcolours.h"
#include "panels/upgrade/jsontree.h"

namespace mdash {
namespace {

void freezeSnapshotPanel(JsonTree &panel)
{
    if (panel["snapshotData"].isArray()) {
        JsonTree target = JsonTree::object({{"refId", "A"}});
        target.set("snapshot", panel.take("snapshotData"));
        panel.remove("targets");
        panel.at("targets").append(std::move(target));
    }
    if (panel["scopedVars"].isObject()) {
        Scope own;
        for (const auto &[name, value] : panel["scopedVars"].members())
            own.set(name, ScopeValue{.values = {std::string(value["value"].text())}, .texts = {std::string(value["text"].text())}});
        panel.set("title", interpolate(panel["title"].text(), own, "text"));
    }
    for (const char *key : {"repeat", "repeatPanelId", "repeatRowId", "repeatIteration"})
        panel.remove(key);
    for (const char *list : {"panels", "rows"}) {
        if (panel[list].isArray())
            std::ranges::for_each(panel.at(list).writableElements(), freezeSnapshotPanel);
    }
}

/// Transposes the first @p count cells of each row into columns. A short row leaves some columns shorter, which readFrame() rejects.
JsonTree snapshotColumns(const JsonValue &rows, std::size_t count)
{
    JsonTree::Array columns(count, JsonTree::array());
    for (const JsonValue &row : rows.elements()) {
        const std::vector<JsonValue> cells = row.elements();
        for (std::size_t i = 0; i < std::min(count, cells.size()); ++i)
            columns[i].append(JsonTree(cells[i]));
    }
    return JsonTree::array(std::move(columns));
}

std::string asWireFrame(const JsonValue &json)
{
    JsonTree fields = JsonTree::array(), values = JsonTree::array();
    if (json["datapoints"].isArray()) {
        fields.append(JsonTree::object({{"name", "Time"}, {"type", "time"}}));
        fields.append(JsonTree::object({{"name", "Value"}, {"type", "number"}}));
        values = snapshotColumns(json["datapoints"], 2);
        std::ranges::reverse(values.writableElements());
    } else if (json["columns"].isArray()) {
        for (const JsonValue &column : json["columns"].elements())
            fields.append(JsonTree::object({{"name", column["text"].string()}, {"type", JsonTree(column["type"])}}));
        values = snapshotColumns(json["rows"], json["columns"].size());
    } else {
        for (const JsonValue &each : json["fields"].elements()) {
            JsonTree field(each);
            values.append(field.take("values"));
            fields.append(std::move(field));
        }
    }
    const JsonTree schema = JsonTree::object({{"name", json["name"].string(json["target"].string())},
                                              {"refId", json["refId"].string()},
                                              {"meta", JsonTree(json["meta"])},
                                              {"fields", std::move(fields)}});
    return R"({"schema":)" + schema.json() + R"(,"data":{"values":)" + values.json() + "}}";
}

void drawFromSnapshot(const PanelInstance &instance, const Scope &, PanelPlan &plan, QueryResults &results)
{
    QueryResult data;
    for (const Target &target : instance.panel->targets) {
        for (const JsonValue &each : target.model["snapshot"].elements()) {
            if (auto frame = readSnapshotFrame(each))
                data.frames.push_back(std::move(*frame));
            else
                data.error = frame.error();
        }
        if (target.model["failed"].boolean())
            data.error = sharedPanelError();
        const JsonValue time = target.model["time"];
        if (const auto range = parseTimeRange(time["from"].json(), time["to"].json(), {}, QTimeZone::utc()))
            plan.time = {*range, time["info"].text()};
    }
    replacePanelData(plan, results, std::move(data));
}

AnnotationItem snapshotAnnotation(const JsonValue &event, const AnnotationModel &query)
{
    AnnotationItem item{.time = event["time"].integer(),
                        .title = std::string(event["title"].string(query.name)),
                        .text = std::string(event["text"].string()),
                        .colour = colourNamed(event["colour"].string(query.colour))};
    if (event["timeEnd"].integer() > item.time)
        item.timeEnd = event["timeEnd"].integer();
    for (const JsonValue &tag : event["tags"].elements())
        item.tags.emplace_back(tag.string());
    for (const JsonValue &id : event["panels"].elements())
        item.panels.push_back(id.integer());
    if (query.builtIn && event["panelId"].integer() > 0)
        item.panels.push_back(event["panelId"].integer());
    return item;
}

} // namespace

Result<std::string> drawableSnapshot(std::string_view json)
{
    return JsonDocument::parse(json).map([](const JsonDocument &document) {
        JsonTree dashboard(document.root());
        freezeSnapshotPanel(dashboard);
        for (const char *key : {"links", "refresh"})
            dashboard.remove(key);
        return dashboard.json();
    });
}

void writeSnapshotFrame(JsonWriter &json, const Frame &frame)
{
    if (std::ranges::none_of(frame.fields, [](const Field &field) { return field.values.hasNested(); }))
        return writeFrame(json, frame);
    std::string own, nested;
    JsonWriter plain(own), list(nested);
    writeFrame(plain, frame);
    list.beginArray();
    for (std::size_t field = 0; field < frame.fields.size(); ++field) {
        for (std::size_t row = 0; row < frame.rows(); ++row) {
            if (const Frame *inner = frame.fields[field].values.nested(row)) {
                writeFrame(list.beginObject().member("field", field).member("row", row).key("frame"), *inner);
                list.endObject();
            }
        }
    }
    list.endArray();
    json.raw(withMembersOfObject(own, {{"nested", nested}}));
}

Result<Frame> readSnapshotFrame(const JsonValue &json)
{
    if (!json["schema"].exists())
        return JsonDocument::parse(asWireFrame(json)).and_then([](const JsonDocument &wire) { return readFrame(wire.root()); });
    Frame frame = TRY(readFrame(json));
    for (const JsonValue &nested : json["nested"].elements()) {
        const auto field = static_cast<std::size_t>(nested["field"].integer()), row = static_cast<std::size_t>(nested["row"].integer());
        Frame inner = TRY(readFrame(nested["frame"]));
        if (field < frame.fields.size() && row < frame.rows())
            frame.fields[field].values.setNested(row, std::make_shared<const Frame>(std::move(inner)));
    }
    return frame;
}

ViewTerms snapshotTerms(const DashboardModelPtr &snapshot, TimePoint takenAt)
{
    ViewTerms terms{.isForVisitor = true, .asksSources = false, .onAnswers = drawFromSnapshot, .snapshotTakenAt = takenAt};
    for (const AnnotationModel &query : snapshot->annotations) {
        for (const JsonValue &event : query.model["snapshotData"].elements())
            terms.annotations.push_back(snapshotAnnotation(event, query));
    }
    return terms;
}

} // namespace mdash
