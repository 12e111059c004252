#pragma once

#include "base/usertextjson.h"

namespace mdash {

/// Adds the field `warnings` to an open object, unless there are none. A warning names input that was accepted but has no effect.
inline void writeWarnings(JsonWriter &json, const UserTextList &warnings)
{
    if (!warnings.isEmpty())
        writeUserTexts(json, "warnings", warnings);
}

/// `{"message": …, "warnings": […]}`
[[nodiscard]] inline std::string messageWithWarnings(std::string_view message, const UserTextList &warnings)
{
    std::string text;
    JsonWriter json(text);
    writeWarnings(json.beginObject().member("message", message), warnings);
    json.endObject();
    return text;
}

} // namespace mdash
