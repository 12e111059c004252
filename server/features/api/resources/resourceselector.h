#pragma once

#include "base/error.h"

#include <QMap>
#include <QStringList>

#include <optional>
#include <vector>

namespace mdash {

/// A label or field selector of Kubernetes: `a=b,c!=d,e in (f,g),h notin (i),j,!k,l>1`.
class ResourceSelector
{
public:
    /// Fails with InvalidInput that names @p parameter. @p keys, if any, are all that it may ask for.
    [[nodiscard]] static Result<ResourceSelector> parse(const QString &parameter, const QString &text, const QStringList &keys = {});

    [[nodiscard]] bool matches(const QMap<QString, QString> &values) const;
    /// Removes the requirement `key=value` and answers its value.
    std::optional<QString> take(const QString &key);

private:
    struct Requirement
    {
        QString key, op; // "=", "!=", "<", ">"; "" and "!" for being there or not
        QStringList values;
    };
    std::vector<Requirement> m_requirements;
};

} // namespace mdash
