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
    std::string holder; // `jsonData`, `secureJsonData`, or empty for the top
    std::string key;
    QString label;
    Form form = Form::Text;
    QStringList choices = {}; // of a text, the first is an example

    [[nodiscard]] bool isSecret() const { return holder == "secureJsonData"; }
};

/// A type of data source that nodes can ask.
struct SourceKind
{
    QString type, name;
    std::string queryMember; // that holds the text of a query
    QString queryExample;
    std::vector<SourceField> fields;
};

[[nodiscard]] std::vector<SourceKind> sourceKinds();
/// Also by another name of the type; one with an address alone for an unknown type.
[[nodiscard]] SourceKind sourceKindOf(const QString &type);

/// The query A of @p source that one line of @p text makes. @p format: `time_series` or `table`.
[[nodiscard]] JsonTree sourceQuery(const ListedSource &source, const QString &text, const char *format);

[[nodiscard]] QString dataSourcePath(const QString &uid);

} // namespace mdash::console
