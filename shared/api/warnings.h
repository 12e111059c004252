#pragma once

#include "base/json.h"

#include <QStringList>

namespace mdash {

/// Adds the field `warnings` to an open object, unless there are none. A warning names input that was accepted but has no effect.
inline void writeWarnings(JsonWriter &json, const QStringList &warnings)
{
    if (warnings.isEmpty())
        return;
    json.key("warnings").beginArray();
    for (const QString &warning : warnings)
        json.value(warning);
    json.endArray();
}

/// `{"message": …, "warnings": […]}`
[[nodiscard]] inline std::string messageWithWarnings(std::string_view message, const QStringList &warnings)
{
    std::string text;
    JsonWriter json(text);
    writeWarnings(json.beginObject().member("message", message), warnings);
    json.endObject();
    return text;
}

} // namespace mdash
