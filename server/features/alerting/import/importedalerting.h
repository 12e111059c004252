#pragma once

#include "api/alerting/alertimport.h"
#include "base/memorybudget.h"
#include "features/alerting/files/alertingyaml.h"

namespace mdash {

constexpr std::size_t maxImportedNames = 5'000; // each of contact points, integrations, mute timings, templates and inhibit rules

struct ImportLocation
{
    std::size_t file = 0; // index in the report
    QString field;
};

template<class Value>
struct Imported
{
    ImportLocation place;
    Value value;
};

struct ImportedGroup
{
    QString folder; // in the format of RuleFolders::placeOf(); may be empty
    QString name;
    Millis interval{0}; // 0: not set
    bool isOfPrometheus = false; // its queries have no data source yet
    std::vector<Imported<AlertRule>> rules{};
    QString folderUid{}; // overrides `folder` if such a folder exists
};

struct ImportedContactPoint
{
    QString name;
    std::vector<Imported<IntegrationDraft>> integrations{};
    bool listsIntegrations = false; // also unreadable ones
};

/// How imported routes join a policy tree that users have edited.
enum class RouteJoin {
    Separate, // a branch for imported rules and received alerts only
    Merge, // after the existing policies, for all alerts
    Replace,
};

/// The converted contents of the files of one import, and the report so far. A plain value.
struct ImportedAlerting
{
    std::vector<Imported<ImportedGroup>> groups;
    std::vector<Imported<ImportedContactPoint>> contactPoints;
    std::size_t integrations = 0; // count read from Alertmanager receivers
    std::optional<Imported<NotificationPolicy>> tree;
    QString treeName; // if its file names it; it is then the default tree only if there is no other
    std::vector<Imported<NotificationPolicy>> namedTrees; // see asNamedTree()
    RouteJoin routeJoin = RouteJoin::Separate;
    std::vector<Imported<MuteTiming>> muteTimings;
    std::vector<Imported<NotificationTemplate>> templates;
    std::vector<InhibitRule> inhibitRules;
    std::optional<Imported<Millis>> resolveTimeout;
    std::vector<Imported<QString>> templatePatterns; // template files that an alertmanager.yml refers to
    Millis evaluationInterval{60'000}; // this and the next come from prometheus.yml
    Labels externalLabels;
    std::optional<ImportLocation> replicaHint; // where that file shows that its server is one of several
    bool changesRoutes = false; // `tree` has changed the policies
    bool keepsOrigins = false; // the files' own routing reads the origin label, so their rules keep theirs
    AlertImportReport report;
    bool readsLocalFiles = false; // those that settings such as `url_file` name
    std::set<std::pair<std::size_t, QString>> skippedFields; // by file
    MemoryCharge memory{MemoryBudget(MemoryBudget::Owner::Request)}; // for all files

    void record(const ImportLocation &place, const UserText &text);
    void skip(const ImportLocation &place, UserText reason);
    void recordReplaced(const ImportLocation &place, const QString &name);
};

[[nodiscard]] QStringList namesDefinedIn(const NotificationTemplate &text);

/// The state of reading one document of a file.
struct ImportReader
{
    ImportedAlerting &all;
    std::size_t file = 0;
    QString prefix; // prefix of locations: "document 2: "

    [[nodiscard]] ImportLocation place(const YamlValue &yaml) const { return {file, prefix + yaml.field()}; }
    void record(const YamlValue &yaml, const UserText &text) const { all.record(place(yaml), text); }
    void skip(const YamlValue &yaml, const UserText &reason) const { all.skip(place(yaml), reason); }
    void skipUnlessMapping(const YamlValue &yaml) const;
    /// Reports the fields of @p yaml that are not among the words in @p known.
    void skipOthers(const YamlValue &yaml, const QString &known) const;
    /// Notes the keys in and below @p yaml that were not read. Call after reading it.
    void recordUnreadKeys(const YamlValue &yaml) const;
    /// Reports `${NAME}` placeholders in the strings of @p yaml, which a script was meant to substitute.
    void recordVariables(const YamlValue &yaml) const;

    // A value of the wrong type is reported and treated as empty.
    [[nodiscard]] std::vector<YamlValue> list(const YamlValue &yaml) const;
    [[nodiscard]] QString text(const YamlValue &yaml) const;
    [[nodiscard]] Millis duration(const YamlValue &yaml) const;

    template<class Value>
    void add(std::vector<Imported<Value>> &into, const YamlValue &yaml, Result<Value> read) const
    {
        if (read)
            into.push_back({place(yaml), *std::move(read)});
        else
            skip(yaml, yaml.withLine(read.error().detail));
    }
};

} // namespace mdash
