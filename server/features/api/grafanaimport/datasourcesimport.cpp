#include "base/try.h"
#include "base/utf8.h"
#include "features/api/grafanaimport/importsteps.h"
#include "features/datasources/datasources/datasourcecheck.h"
#include "features/datasources/datasources/datasourcesservice.h"
#include "features/datasources/datasources/datasourcetypes.h"
#include "features/datasources/datasources/settingwarnings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

DataSource dataSourceOfSourceRow(const ForeignRow &row, GrafanaImportSubject &subject)
{
    DataSource source;
    source.uid = row.text("uid");
    source.name = row.text("name");
    source.type = row.text("type");
    source.access = row.text("access");
    source.url = row.text("url");
    source.user = row.text("user");
    source.database = row.text("database");
    source.basicAuth = row.boolean("basic_auth");
    source.basicAuthUser = row.text("basic_auth_user");
    source.withCredentials = row.boolean("with_credentials");
    source.isDefault = row.boolean("is_default");
    if (const auto settings = JsonDocument::parse(row.utf8("json_data")); settings && settings->root().isObject())
        source.jsonData = settings->root().json();
    else if (const QString stored = row.text("json_data"); !stored.isEmpty() && stored != "null"_L1)
        subject.changes.append(u"re-enter its settings: json_data is not a JSON object"_s);
    subject.changes += englishOf(settingWarningsOf(source.type, source.jsonData));
    return source;
}

/// @p stored is the data source's row in the table `secrets`, or empty. Grafana prefers that row to the column secure_json_data.
QMap<QString, Secret> secretsOfSourceRow(const SourceSecrets &secrets, const ForeignRow &row, const std::string &stored,
                                         GrafanaImportSubject &subject)
{
    QMap<QString, Secret> found;
    const auto whole =
        secrets.decrypt(stored).and_then([](const Secret &text) { return JsonDocument::parse(std::string_view(text.reveal())); });
    if (whole) {
        for (const JsonMember &each : whole->root().members())
            found.insert(fromUtf8(each.key), Secret(QByteArrayView(each.value.string()).toByteArray()));
        return found;
    }
    const auto column = JsonDocument::parse(row.utf8("secure_json_data"));
    const auto fields = column ? column->root().members() : std::vector<JsonMember>();
    for (const JsonMember &each : fields) {
        if (const auto secret = secrets.decrypt(each.value.string()))
            found.insert(fromUtf8(each.key), *secret);
        else
            subject.changes.append(u"re-enter its secret %1: %2"_s.arg(fromUtf8(each.key), secret.error().detail));
    }
    if (fields.empty() && !stored.empty())
        subject.changes.append(u"re-enter its secrets, if it has any: "_s + whole.error().detail);
    return found;
}

/// Resolves conflicts with existing data sources: a duplicate name or a second default.
Result<void> adaptImportedSource(DataSourcesStore &store, OrgId orgId, DataSource &source, GrafanaImportSubject &subject)
{
    const auto duplicate = TRY(store.findByName(orgId, source.name));
    if (duplicate)
        source.name = renamedForImport(subject, source.uid);
    const auto standard = TRY(store.findDefault(orgId));
    if (standard && std::exchange(source.isDefault, false))
        subject.changes.append(u"is not the default data source, because \"%1\" already is"_s.arg(standard->name));
    return checkDataSource(source);
}

Result<ImportOutcome> importDataSource(GrafanaImportRun &run, const ForeignRow &row, const ImportedOrganisation &org,
                                       const std::string &stored, GrafanaImportSubject &subject)
{
    DataSourcesStore store(run.deps.database);
    DataSource source = dataSourceOfSourceRow(row, subject);
    if (source.uid.isEmpty())
        source.uid = run.stableUidOf(row, u"data_source"_s);
    const auto present = store.findByUid(org.id, source.uid);
    if (!present || *present)
        return present.map([](const auto &) { return ImportOutcome::Present; });
    if (!isSupportedSourceType(canonicalSourceType(source.type)))
        subject.changes.append(u"is stored, but data sources of type %1 cannot be queried"_s.arg(source.type));
    if (run.grants.restrictsDataSource(org.sourceId, source.uid))
        return skippedBecause(u"Grafana restricts who can query it, and after the import the whole organisation could"_s);
    const auto secrets = secretsOfSourceRow(run.secrets, row, stored, subject);
    const auto create = [&] { return run.deps.sources.create(org.id, {source, secrets, {}}).map([](const DataSource &) {}); };
    TRY(adaptImportedSource(store, org.id, source, subject));
    return run.write(create).map([&] {
        run.sourceUids.emplace(org.id, source.uid);
        return ImportOutcome::Added;
    });
}

} // namespace

Result<void> importDataSources(GrafanaImportRun &run)
{
    std::map<std::pair<qint64, QString>, std::string> stored; // by organisation and name
    const auto noteSecrets = [&](const ForeignRow &row) {
        stored[{row.integer("org_id"), row.text("namespace")}] = row.utf8("value");
        return Result<void>();
    };
    const auto take = [&](const ForeignRow &row, const ImportedOrganisation &org, GrafanaImportSubject &subject) {
        return importDataSource(run, row, org, stored[{org.sourceId, subject.name}], subject);
    };
    TRY(run.source.forEach({"secrets", {{"type", u"datasource"_s}}}, noteSecrets));
    return run.importEach({"data_source"}, u"data source"_s, take);
}

} // namespace mdash
