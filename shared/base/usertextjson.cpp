#include "base/usertextjson.h"

#include <algorithm>
#include <optional>

namespace mdash {
namespace {

void writeIdAndArguments(JsonWriter &json, const UserText &text)
{
    json.beginObject().member("id", text.id()).key("args").beginArray();
    for (const UserText &argument : text.arguments()) {
        if (argument.hasId())
            writeIdAndArguments(json, argument);
        else
            json.value(argument.english());
    }
    json.endArray().endObject();
}

std::optional<UserText> readIdAndArguments(const QString &english, const JsonValue &json, int depth, qsizetype &argumentCount)
{
    const std::string_view id = json["id"].string();
    const JsonValue list = json["args"];
    argumentCount += static_cast<qsizetype>(list.size());
    if (id.empty() || (list.exists() && !list.isArray()) || depth > UserText::maxDepth || argumentCount > UserText::maxArguments)
        return std::nullopt;
    UserTextList arguments;
    for (const JsonValue &each : list.elements()) {
        const auto argument =
            each.isString() ? std::optional(UserText(each.text())) : readIdAndArguments({}, each, depth + 1, argumentCount);
        if (!argument)
            return std::nullopt;
        arguments.append(*argument);
    }
    return UserText(english, QByteArrayView(id).toByteArray(), std::move(arguments));
}

} // namespace

std::string translationFieldOf(std::string_view name)
{
    return std::string(name) + "Translation";
}

void writeTranslation(JsonWriter &json, std::string_view field, const UserText &text)
{
    if (text.hasId())
        writeIdAndArguments(json.key(field), text);
}

void writeTranslation(JsonWriter &json, std::string_view field, const UserTextList &texts)
{
    if (std::ranges::none_of(texts, &UserText::hasId))
        return;
    json.key(field).beginArray();
    for (const UserText &text : texts) {
        if (text.hasId())
            writeIdAndArguments(json, text);
        else
            json.null();
    }
    json.endArray();
}

JsonWriter &writeUserText(JsonWriter &json, std::string_view name, const UserText &text)
{
    writeTranslation(json.member(name, text.english()), translationFieldOf(name), text);
    return json;
}

JsonWriter &writeUserTexts(JsonWriter &json, std::string_view name, const UserTextList &texts)
{
    json.key(name).beginArray();
    for (const UserText &text : texts)
        json.value(text.english());
    writeTranslation(json.endArray(), translationFieldOf(name), texts);
    return json;
}

UserText withTranslation(const QString &english, const JsonValue &translation)
{
    qsizetype argumentCount = 0;
    return readIdAndArguments(english, translation, 1, argumentCount).value_or(UserText(english));
}

UserTextList withTranslation(UserTextList english, const JsonValue &translations)
{
    const std::vector<JsonValue> all = translations.elements();
    if (std::ssize(all) != english.size())
        return english;
    for (std::size_t index = 0; UserText & text : english)
        text = withTranslation(text.english(), all[index++]);
    return english;
}

UserText readUserText(const JsonValue &object, std::string_view name)
{
    return withTranslation(object[name].text(), object[translationFieldOf(name)]);
}

UserTextList readUserTexts(const JsonValue &object, std::string_view name)
{
    UserTextList texts;
    for (const JsonValue &each : object[name].elements())
        texts.append(UserText(each.text()));
    return withTranslation(std::move(texts), object[translationFieldOf(name)]);
}

} // namespace mdash
