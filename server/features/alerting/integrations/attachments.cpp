#include "features/alerting/integrations/attachments.h"

#include "api/codec/bodyreader.h"
#include "api/codec/jsonmembers.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

IntegrationOption fieldsOption()
{
    return {"fields",
            IntegrationOption::Kind::TemplateJson,
            userText("integrationOptions.fields", u"Fields"_s),
            "",
            userText("integrationOptions.jsonExample", u"JSON with templates, for example %1"_s,
                     uR"([{"title": "Team", "value": "{{ .CommonLabels.team }}"}])"_s),
            "title value short"};
}

IntegrationOption shortFieldsOption()
{
    return {"short_fields", IntegrationOption::Kind::Switch, userText("integrationOptions.shortFields", u"Show fields side by side"_s)};
}

IntegrationOption buttonsOption()
{
    return {"actions",
            IntegrationOption::Kind::TemplateJson,
            userText("integrationOptions.buttons", u"Buttons"_s),
            "",
            userText("integrationOptions.jsonExample", u"JSON with templates, for example %1"_s,
                     uR"([{"text": "Runbook", "url": "{{ .CommonAnnotations.runbook_url }}"}])"_s),
            "type text url style msg name value confirm"};
}

void writeAttachmentFields(JsonWriter &json, const std::vector<JsonValue> &fields, std::optional<bool> isShort)
{
    writeSome(json, "fields", fields, [isShort](JsonWriter &writer, const JsonValue &field) {
        writer.beginObject();
        for (const char *name : {"title", "value"})
            writeText(writer, name, asText(field[name]).value_or(QString()).toStdString());
        if (const auto width = field["short"].isNull() ? isShort : asBoolean(field["short"]))
            writer.member("short", *width);
        writer.endObject();
    });
}

void writeAttachmentButtons(JsonWriter &json, std::vector<JsonValue> buttons)
{
    std::erase_if(buttons, [](const JsonValue &each) {
        return each["url"].string().empty() && each["name"].string().empty() && each["msg"].string().empty();
    });
    writeSome(json, "actions", buttons, [](JsonWriter &writer, const JsonValue &button) {
        writer.beginObject().member("type", button["type"].string("button"));
        const bool isLink = !button["url"].string().empty();
        for (const std::string_view name : {"text", "url", "style", "msg", "name", "value"}) {
            if (!isLink || (name != "name" && name != "value"))
                writeText(writer, name, asText(button[name]).value_or(QString()).toStdString());
        }
        if (!isLink && button["confirm"].isObject())
            writer.rawMember("confirm", button["confirm"].json());
        writer.endObject();
    });
}

} // namespace mdash
