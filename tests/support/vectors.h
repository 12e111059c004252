#pragma once

#include "base/json.h"
#include "support/sourcepath.h"

#include <QFile>

#include <algorithm>

namespace mdash {

/// Reads tests/vectors/@p name.json. The browser's tests run the same cases.
inline JsonDocument readVectorFile(const char *name)
{
    QFile file(sourcePath(u"tests/vectors/%1.json").arg(QLatin1StringView(name)));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("cannot read %s", qPrintable(file.fileName()));
    return JsonDocument::parse(file.readAll().toStdString()).value();
}

/// Whether @p value equals @p expected, ignoring extra fields in objects.
inline bool matchesJson(const JsonValue &value, const JsonValue &expected)
{
    if (expected.isArray())
        return value.isArray() && std::ranges::equal(value.elements(), expected.elements(), matchesJson);
    if (!expected.isObject())
        return value.exists() && value.json() == expected.json();
    return value.isObject() && std::ranges::all_of(expected.members(), [&value](const JsonMember &field) {
               return matchesJson(value[field.key], field.value);
           });
}

} // namespace mdash
