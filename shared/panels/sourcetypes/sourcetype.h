#pragma once

#include "base/json.h"
#include "panels/variables/interpolate.h"

#include <QRegularExpression>

#include <optional>
#include <set>

// The descriptors of data source types. server/features/datasources/README.md explains their fields.
namespace mdash {

enum class SourceCapability {
    Queries,
    Exemplars,
    MetricMetadata,
    RemoteWrite,
    Rules,
    Alerts,
    Synthetic,
    Scenarios,
    Traces,
    Billed,
    CurrentOnly,
    ViewerZone, // its queries depend on the viewer's time zone
    WithTemplates, // a dashboard's constant `withTemplate` defines names for its queries
};
enum class SourceConnection { None, Http, Database, Own };

struct SourceSetting
{
    enum class Form { Any, Text, Switch, Count, Duration, Choice, List };
    std::string key;
    Form form = Form::Text;
    std::string container = "jsonData"; // or `secureJsonData`; empty for a top-level field
    UserText label{}; // empty if forms do not show the setting
    QString example{};
    QStringList choices{};
    bool isDatabase = false;
};

/// Each pattern matches a whole text.
struct SourceProxyRules
{
    using Rewrites = std::vector<std::pair<QRegularExpression, QString>>;
    std::optional<QRegularExpression> alsoFor, reads, readsByPost, allowedWrites;
    std::optional<Rewrites> resources;
    std::optional<std::string> rulesPrefix;
    std::string databaseParameter;
};

struct SourceType
{
    std::string id, family;
    std::vector<std::string> ids; // id and its aliases
    QString name, title;
    std::string category;
    int position = 0; // in the list of types that a form offers; 0 if it is not offered
    QueryLanguage language = QueryLanguage::None;
    std::set<SourceCapability> capabilities;
    SourceConnection connection = SourceConnection::None;
    QString urlExample;
    bool isUrlOptional = false;
    std::string sigV4Service;
    std::string queryMember;
    QString queryExample, queryPanel;
    std::vector<SourceSetting> settings;
    SourceProxyRules proxy;

    [[nodiscard]] bool has(SourceCapability capability) const { return capabilities.contains(capability); }
    [[nodiscard]] bool isSupported() const { return !capabilities.empty(); }
};

/// The types of this release, by position. Those without a position come last.
[[nodiscard]] const std::vector<SourceType> &sourceTypes();

/// The type with this id or alias. An unknown one has an empty id and no capabilities.
[[nodiscard]] const SourceType &sourceTypeOf(std::string_view id, const std::vector<SourceType> &types = sourceTypes());
[[nodiscard]] const SourceType &firstSourceType(QueryLanguage language);
[[nodiscard]] const SourceType &firstSourceType(SourceCapability capability);

/// A common name for the types that accept the same queries as @p id, in any letter case.
[[nodiscard]] std::string sourceFamilyOf(std::string_view id);

/// The response of GET /api/datasource-types.
[[nodiscard]] const std::string &sourceTypesJson();
/// Only the fields that every page needs.
[[nodiscard]] const std::string &sourceTypeSummariesJson();
/// Reads sourceTypesJson(), also that of another release.
[[nodiscard]] std::vector<SourceType> readSourceTypes(const JsonValue &list);

} // namespace mdash
