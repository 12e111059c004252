#pragma once

#include "api/contentdetails.h"
#include "panels/upgrade/jsontree.h"

#include <QStringList>

#include <vector>

namespace mdash::console {

/// One setting of a data source.
struct SourceField
{
    enum class Form { Text, Count, Switch, Choice };
    std::string container; // `jsonData`, `secureJsonData`, or empty for a top-level field
    std::string key;
    QString label;
    Form form = Form::Text;
    QStringList choices = {}; // for Form::Text, the first entry is an example

    [[nodiscard]] bool isSecret() const { return container == "secureJsonData"; }
};

/// A data source type that nodes support.
struct SourceKind
{
    QString type, name;
    std::string queryMember; // the field that holds the query text
    QString queryExample;
    std::vector<SourceField> fields;

    [[nodiscard]] bool hasQueries() const { return !queryMember.empty(); }
};

[[nodiscard]] std::vector<SourceKind> sourceKinds();
/// Also accepts aliases of the type. For an unknown type, returns a kind with only a URL field.
[[nodiscard]] SourceKind sourceKindOf(const QString &type);

/// Builds query A for @p source from the single-line @p text. @p format is `time_series` or `table`.
[[nodiscard]] JsonTree sourceQuery(const ListedSource &source, const QString &text, const char *format);

[[nodiscard]] QString dataSourcePath(const QString &uid);

} // namespace mdash::console
