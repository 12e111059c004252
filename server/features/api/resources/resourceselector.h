#pragma once

#include "base/error.h"

#include <QMap>
#include <QStringList>

#include <optional>
#include <vector>

namespace mdash {

/// A Kubernetes label or field selector: `a=b,c!=d,e in (f,g),h notin (i),j,!k,l>1`.
class ResourceSelector
{
public:
    /// Fails with InvalidInput, naming @p parameter. If @p keys is not empty, only those keys are allowed.
    [[nodiscard]] static Result<ResourceSelector> parse(const QString &parameter, const QString &text, const QStringList &keys = {});

    [[nodiscard]] bool matches(const QMap<QString, QString> &values) const;
    /// Removes the requirement `key=value` and returns its value.
    std::optional<QString> take(const QString &key);

private:
    enum class Operator { Exists, DoesNotExist, In, NotIn, LessThan, GreaterThan };
    struct Requirement
    {
        QString key;
        Operator op = Operator::Exists;
        QStringList values;
    };
    [[nodiscard]] static Operator operatorOf(const QString &text);
    [[nodiscard]] static bool isMet(const Requirement &requirement, const QMap<QString, QString> &values);

    std::vector<Requirement> m_requirements;
};

} // namespace mdash
