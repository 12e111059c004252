#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/datasources/datasourcecheck.h"
#include "features/datasources/datasources/datasourcesservice.h"
#include "features/datasources/datasources/datasourcetypes.h"
#include "features/datasources/datasources/settingwarnings.h"
#include "features/datasources/datasources/sourceorigins.h"
#include "features/grafanaimport/importsteps.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

bool hasReadableSettings(const ForeignRow &row)
{
    const auto settings = JsonDocument::parse(row.utf8("json_data"));
    return row.text("json_data").isEmpty() || (settings && (settings->root().isObject() || settings->root().isNull()));
}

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
    else if (!hasReadableSettings(row))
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

const QString importedSourceKind = u"data source"_s;

ComparedValue comparedSource(const std::optional<DataSource> &source)
{
    if (!source)
        return std::nullopt;
    return comparedFields({source->name, canonicalSourceType(source->type), source->url, source->user, source->database,
                           QString::number(source->basicAuth), source->basicAuthUser, fromUtf8(source->jsonData)});
}

/// The default data source stays as it is. A new host gets only Grafana's @p secrets, and none that were entered here.
ImportComparison sourceComparison(const GrafanaImportRun &run, const ImportRecordId &id, const std::optional<DataSource> &theirs,
                                  const QMap<QString, Secret> &secrets = {})
{
    ImportComparison comparison{.id = id, .theirs = comparedSource(theirs), .ours = [&run, id] {
                                    return DataSourcesStore(run.deps.database).findByUid(id.orgId, id.key).map(comparedSource);
                                }};
    if (theirs) {
        comparison.update = [&run, id, theirs, secrets]() -> Result<void> {
            const DataSource present = TRY(run.deps.sources.byUid(id.orgId, id.key));
            DataSourceDraft wanted{*theirs, {}, {}};
            wanted.source.isDefault = present.isDefault;
            if (hasNewOrigin(wanted.source, present)) {
                for (const QString &name : present.secretNames)
                    wanted.secrets.insert(name, Secret());
                wanted.secrets.insert(secrets);
            }
            return run.deps.sources.update(id.orgId, present, wanted).map([](const DataSource &) {});
        };
    }
    return comparison;
}

ImportComparison sourceSecretsComparison(const GrafanaImportRun &run, const ImportRecordId &id, const QMap<QString, Secret> &theirs)
{
    const auto describe = [](const QMap<QString, Secret> &secrets) {
        QStringList fields;
        for (const auto &[name, secret] : secrets.asKeyValueRange()) {
            if (!secret.isEmpty())
                fields << name << QString::fromUtf8(secret.reveal());
        }
        return comparedFields(fields);
    };
    const auto ours = [&run, id, describe]() -> Result<ComparedValue> {
        const auto settings = TRY(run.deps.sources.find(id.orgId, {.uid = id.key.toStdString()}));
        QMap<QString, Secret> secrets;
        if (settings) {
            for (const auto &[name, secret] : settings->secureJsonData)
                secrets.insert(fromUtf8(name), secret);
        }
        return describe(secrets);
    };
    const auto update = [&run, id, theirs]() -> Result<void> {
        const DataSource present = TRY(run.deps.sources.byUid(id.orgId, id.key));
        QMap<QString, Secret> secrets = theirs;
        for (const QString &name : present.secretNames)
            secrets.insert(name, theirs.value(name)); // an empty one clears
        return run.deps.sources.update(id.orgId, present, {present, secrets, {}}).map([](const DataSource &) {});
    };
    return {.id = {id.orgId, u"secrets"_s, id.key}, .theirs = describe(theirs), .ours = ours, .update = update};
}

Result<void> addImportedSource(GrafanaImportRun &run, const ImportedOrganisation &org, DataSource source,
                               const QMap<QString, Secret> &secrets, GrafanaImportSubject &subject)
{
    DataSourcesStore store(run.deps.database);
    if (!isSupportedSourceType(canonicalSourceType(source.type)))
        subject.changes.append(u"is stored, but data sources of type %1 cannot be queried"_s.arg(source.type));
    if (run.grants.restrictsDataSource(org.sourceId, source.uid))
        return skippedBecause(u"Grafana restricts who can query it, and after the import the whole organisation could"_s);
    TRY(adaptImportedSource(store, org.id, source, subject));
    TRY(run.write([&] { return run.deps.sources.create(org.id, {source, secrets, {}}).map([](const DataSource &) {}); }));
    run.sourceUids.emplace(org.id, source.uid);
    return {};
}

Result<ImportOutcome> importDataSource(GrafanaImportRun &run, const ForeignRow &row, const ImportedOrganisation &org,
                                       const std::string &stored, GrafanaImportSubject &subject)
{
    DataSource source = dataSourceOfSourceRow(row, subject);
    if (source.uid.isEmpty())
        source.uid = run.stableUidOf(row, u"data_source"_s);
    const ImportRecordId id{org.id, importedSourceKind, source.uid};
    const qsizetype notes = subject.changes.size();
    const auto secrets = secretsOfSourceRow(run.secrets, row, stored, subject);
    const bool hasAllSecrets = subject.changes.size() == notes;
    const std::optional<DataSource> present = TRY(DataSourcesStore(run.deps.database).findByUid(org.id, source.uid));
    if (!present) {
        TRY(run.history.checkMayAdd(id, subject));
        TRY(addImportedSource(run, org, source, secrets, subject));
    }
    const ImportOutcome outcome = present ? ImportOutcome::Present : ImportOutcome::Added;
    if (present && !hasReadableSettings(row)) {
        run.history.markUnreadable(source.uid);
        return outcome;
    }
    ImportComparison comparison = sourceComparison(run, id, source, secrets);
    comparison.presence = present && present->isReadOnly ? Presence::Foreign : presenceOf(outcome);
    TRY(run.history.compare(subject, comparison));
    comparison = sourceSecretsComparison(run, id, secrets);
    comparison.presence = run.history.isForeign(id) ? Presence::Foreign : present ? Presence::Link : Presence::Added;
    TRY(hasAllSecrets ? run.history.compare(subject, comparison) : Result<void>());
    return outcome;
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
    TRY(run.importEach({"data_source"}, importedSourceKind, take));
    return run.forEachDeleted("data_source", importedSourceKind, [&](const ImportedOrganisation &org, const ImportRecord &record) {
        return run.history.compare({org.name, importedSourceKind, record.name}, sourceComparison(run, record.id, std::nullopt));
    });
}

} // namespace mdash
