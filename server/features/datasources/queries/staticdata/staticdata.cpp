#include "features/datasources/queries/staticdata/staticdata.h"

#include "api/framejson.h"
#include "base/try.h"
#include "features/datasources/queries/modelreader.h"
#include "features/datasources/queries/querymodel.h"
#include "features/datasources/queries/sql/sqlrows.h"
#include "frames/numbertext.h"

namespace mdash {

namespace {

/// The plugin keeps the values in their fields, and does not check their types.
std::string withSeparateValues(const JsonValue &frame)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().rawMember("schema", frame.json()).key("data").beginObject().key("values").beginArray();
    for (const JsonValue &field : frame["fields"].elements()) {
        const bool isText = field["type"].string() == "string", isNumeric = !isText && field["type"].string() != "other";
        json.beginArray();
        for (const JsonValue &value : field["values"].elements()) {
            if (isText && (value.isNumber() || value.isBool()))
                json.value(value.json());
            else if (const auto number = isNumeric && value.isString() ? numberInText(value.string()) : std::nullopt)
                longDigits(*number, value.string()).empty() ? json.value(*number) : json.raw(longDigits(*number, value.string()));
            else if (const auto time = field["type"].string() == "time" ? parseSqlTime(value.string()) : std::nullopt)
                json.value(static_cast<double>(*time));
            else
                json.raw(!isText && value.isString() && value.string().empty() ? "null" : value.json());
        }
        json.endArray();
    }
    json.endArray().endObject().endObject();
    return text;
}

Result<Frames> staticFrames(const SourceQuery &asked)
{
    const JsonValue frame = asked.model["frame"], custom = frame["meta"]["custom"];
    ModelReader reader(asked.query.refId);
    if (isSettingOn(asked.settings["codeEditorEnabled"]) && custom["valuesEditor"].string() == "custom")
        reader.refuseIfSet(custom, {"customCode"});
    TRY(reader.done());
    if (frame["fields"].elements().empty())
        return Frames();
    const JsonDocument document = TRY(JsonDocument::parse(withSeparateValues(frame)));
    return readFrame(document.root()).map([](Frame read) { return Frames{std::move(read)}; });
}

/// Fields named `text` and `value` are pairs.
Result<QueryStep> staticVariable(const SourceQuery &asked)
{
    Frames frames = TRY(staticFrames(asked));
    for (Frame &frame : frames) {
        const auto text = std::ranges::find(frame.fields, "text", &Field::name),
                   value = std::ranges::find(frame.fields, "value", &Field::name);
        if (text != frame.fields.end() && value != frame.fields.end())
            std::tie(text->name, value->name) = std::pair("__text", "__value");
    }
    return frames;
}

Result<QueryStep> staticQuery(const SourceQuery &asked)
{
    return QueryStep::from(staticFrames(asked));
}

} // namespace

SourceProtocol staticDataProtocol()
{
    return {staticQuery, staticQuery, staticVariable};
}

} // namespace mdash
