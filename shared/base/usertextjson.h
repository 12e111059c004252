#pragma once

#include "base/json.h"
#include "base/usertext.h"

// A UserText in JSON is its English text in one field, and `{"id": …, "args": […]}` in the field `<name>Translation` if it has an id.
// An argument is a string or such an object again. A list of texts has a list of the same length there, with null for a text without an id.

namespace mdash {

[[nodiscard]] std::string translationFieldOf(std::string_view name);

/// Adds the field @p field with the id and arguments of @p text to an open object, unless there is no id.
void writeTranslation(JsonWriter &json, std::string_view field, const UserText &text);
void writeTranslation(JsonWriter &json, std::string_view field, const UserTextList &texts);

/// Adds the field @p name and its translation to an open object.
JsonWriter &writeUserText(JsonWriter &json, std::string_view name, const UserText &text);
JsonWriter &writeUserTexts(JsonWriter &json, std::string_view name, const UserTextList &texts);

/// @p english with the id and arguments in @p translation; without them if that is absent, malformed or over a limit of UserText.
/// Nested texts have no English, because it is not sent.
[[nodiscard]] UserText withTranslation(const QString &english, const JsonValue &translation);
[[nodiscard]] UserTextList withTranslation(UserTextList english, const JsonValue &translations);

/// The field @p name of @p object with its translation.
[[nodiscard]] UserText readUserText(const JsonValue &object, std::string_view name);
[[nodiscard]] UserTextList readUserTexts(const JsonValue &object, std::string_view name);

} // namespace mdash
