#include "base/utf8.h"
#include "features/datasources/datasourcecheck.h"
#include "features/datasources/datasourcesservice.h"
#include "features/datasources/datasourcetypes.h"
#include "features/datasources/settingwarnings.h"
#include "features/takeover/takeoversteps.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

DataSource dataSourceOfTheirRow(const ForeignRow &row, TakeoverSubject &subject)
{
    DataSource source;
    source.uid = row.text("uid");
    source.name = row.text("name");
    source.type = row.text("type");
    source.access = row.text("access");
    source.url = row.text("url");
    source.user = row.text("user");
    source.database = row.text("database");
    source.basicAuth = row.truth("basic_auth");
    source.basicAuthUser = row.text("basic_auth_user");
    source.withCredentials = row.truth("with_credentials");
    source.isDefault = row.truth("is_default");
    if (const auto settings = JsonDocument::parse(row.utf8("json_data")); settings && settings->root().isObject())
        source.jsonData = settings->root().json();
    else if (const QString stored = row.text("json_data"); !stored.isEmpty() && stored != "null"_L1)
        subject.changes.append(u"enter its settings here: json_data is not a JSON object"_s);
    subject.changes += settingWarningsOf(source.type, source.jsonData);
    return source;
}

/// @p stored is its row of the table `secrets`, which Grafana prefers to the column; or empty.
QMap<QString, Secret> secretsOfTheirSource(const SourceSecrets &secrets, const ForeignRow &row, const std::string &stored,
                                           TakeoverSubject &subject)
{
    QMap<QString, Secret> found;
    const auto whole =
        secrets.open(stored).and_then([](const Secret &text) { return JsonDocument::parse(std::string_view(text.reveal())); });
    if (whole) {
        for (const JsonMember &each : whole->root().members())
            found.insert(fromUtf8(each.key), Secret(QByteArrayView(each.value.string()).toByteArray()));
        return found;
    }
    const auto column = JsonDocument::parse(row.utf8("secure_json_data"));
    const auto fields = column ? column->root().members() : std::vector<JsonMember>();
    for (const JsonMember &each : fields) {
        if (const auto secret = secrets.open(each.value.string()))
            found.insert(fromUtf8(each.key), *secret);
        else
            subject.changes.append(u"enter its secret %1 here: %2"_s.arg(fromUtf8(each.key), secret.error().detail));
    }
    if (fields.empty() && !stored.empty())
        subject.changes.append(u"if it has secrets, enter them here: "_s + whole.error().detail);
    return found;
}

/// Changes what would take something from a data source that is here.
Result<void> fitTakenSource(DataSourcesStore &store, OrgId orgId, DataSource &source, TakeoverSubject &subject)
{
    return store.findByName(orgId, source.name)
        .and_then([&](const std::optional<DataSource> &namesake) {
            if (namesake)
                source.name = renamedForTakeover(subject, source.uid);
            return store.findDefault(orgId);
        })
        .and_then([&](const std::optional<DataSource> &standard) {
            if (standard && std::exchange(source.isDefault, false))
                subject.changes.append(u"is not the default here, since \"%1\" is"_s.arg(standard->name));
            return checkDataSource(source);
        });
}

Result<Taken> takeDataSource(TakeoverRun &run, const ForeignRow &row, const TakenOrganisation &org, const std::string &stored,
                             TakeoverSubject &subject)
{
    DataSourcesStore store(run.means.database);
    DataSource source = dataSourceOfTheirRow(row, subject);
    if (source.uid.isEmpty())
        source.uid = run.lastingUidOf(row, u"data_source"_s);
    const auto present = store.findByUid(org.id, source.uid);
    if (!present || *present)
        return present.map([](const auto &) { return Taken::Present; });
    if (dataSourceTypeName(source.type) == source.type)
        subject.changes.append(u"is stored, but data sources of the type %1 cannot be queried here"_s.arg(source.type));
    if (run.grants.restrictsDataSource(org.theirId, source.uid))
        return leftOutBecause(u"only some may query it there, and here all of the organisation could"_s);
    const auto secrets = secretsOfTheirSource(run.secrets, row, stored, subject);
    const auto create = [&] { return run.means.sources.create(org.id, {source, secrets, {}}).map([](const DataSource &) {}); };
    return fitTakenSource(store, org.id, source, subject).and_then([&] { return run.write(create); }).map([&] {
        run.sourceUids.emplace(org.id, source.uid);
        return Taken::Added;
    });
}

} // namespace

Result<void> takeOverDataSources(TakeoverRun &run)
{
    std::map<std::pair<qint64, QString>, std::string> stored; // by organisation and name
    const auto noteSecrets = [&](const ForeignRow &row) {
        stored[{row.integer("org_id"), row.text("namespace")}] = row.utf8("value");
        return Result<void>();
    };
    const auto take = [&](const ForeignRow &row, const TakenOrganisation &org, TakeoverSubject &subject) {
        return takeDataSource(run, row, org, stored[{org.theirId, subject.name}], subject);
    };
    return run.source.forEach({"secrets", {{"type", u"datasource"_s}}}, noteSecrets).and_then([&] {
        return run.takeEach({"data_source"}, u"data source"_s, take);
    });
}

} // namespace mdash
