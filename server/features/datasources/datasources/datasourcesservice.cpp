#include "features/datasources/datasources/datasourcesservice.h"

#include "api/codec/bodyreader.h"
#include "base/badrequest.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/urlcredentials.h"
#include "features/dashboards/content/slug.h"
#include "features/datasources/datasources/builtinsources.h"
#include "features/datasources/datasources/datasourcecheck.h"
#include "features/datasources/datasources/replicaurls.h"
#include "features/datasources/datasources/settingwarnings.h"
#include "features/datasources/datasources/sourceorigins.h"
#include "panels/sourcetypes/sourcetype.h"
#include "platform/crypto/random.h"

#include <QLoggingCategory>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qsizetype longestSourceName = 190;

Q_LOGGING_CATEGORY(lcSourceSettings, "mdash.datasources")

/// Provisioning has no response to put them in.
void logSettingWarnings(const DataSource &source)
{
    for (const QString &warning : settingWarningsOf(source.type, source.jsonData))
        qCWarning(lcSourceSettings) << "a data source setting has no effect"
                                    << "name" << source.name << "problem" << warning;
}

SecretPlace placeOf(OrgId orgId, const QString &uid, const QString &name)
{
    return {orgId, u"data_source"_s, uid, name};
}

tl::unexpected<Error> staleVersion()
{
    return fail(ErrorCode::Conflict, userText("datasources.versionConflict",
                                              u"Datasource has already been updated by someone else. Please reload and try again"_s));
}

/// Which of the two unique names of @p source is taken; @p byName is who has its name.
tl::unexpected<Error> taken(const DataSource &source, const Result<std::optional<DataSource>> &byName)
{
    const bool isName = byName && *byName && (*byName)->id != source.id;
    return fail(ErrorCode::Conflict, isName ? userText("datasources.nameExists", u"data source with the same name already exists"_s)
                                            : userText("datasources.uidExists", u"data source with the same uid already exists"_s));
}

DataSourceSettings settingsOf(OrgId orgId, const DataSource &source)
{
    DataSourceSettings settings;
    settings.id = source.id;
    settings.orgId = orgId;
    settings.uid = source.uid.toStdString();
    settings.type = source.type.toStdString();
    settings.name = source.name.toStdString();
    settings.url = source.url.toStdString();
    settings.user = source.user.toStdString();
    settings.database = source.database.toStdString();
    settings.basicAuth = source.basicAuth;
    settings.basicAuthUser = source.basicAuthUser.toStdString();
    settings.withCredentials = source.withCredentials;
    settings.jsonData = source.jsonData;
    settings.version = source.version;
    if (const auto json = JsonDocument::parse(source.jsonData))
        settings.forwardsOAuth = asBoolean(json->root()["oauthPassThru"]).value_or(false);
    for (const QString &url : replicaUrlsOf(source))
        settings.replicas.push_back(url.toStdString());
    return settings;
}

Result<void> checkSourceUrl(const QString &field, const QString &text)
{
    const bool hasScheme = text.contains("://"_L1); // databases are given as host:port
    const QUrl url(hasScheme ? text : u"http://"_s + text, QUrl::TolerantMode);
    if (text.isEmpty() || (url.isValid() && !(hasScheme && url.host().isEmpty())))
        return {};
    return refuse(
        userText("datasources.invalidUrl", u"Validation error, invalid URL"_s),
        withLabel(field, userText("datasources.invalidUrlDetail", u"expected a URL such as http://prometheus:9090, got \"%1\""_s, text)));
}

Result<void> checkReplicas(const DataSource &source)
{
    constexpr qsizetype maxReplicas = 8;
    const auto json = JsonDocument::parse(mayHaveReplicas(source) ? source.jsonData : "{}");
    const JsonValue listed = json ? json->root()[replicasSetting] : JsonValue();
    const QStringList urls = replicaUrlsOf(source);
    const QString field = u"jsonData.replicas"_s;
    const bool isList = listed.isArray() && std::ranges::all_of(listed.elements(), &JsonValue::isString);
    const bool areJoined = urls.join(QString()).contains(u' '); // as by a missing dash in YAML
    if ((!listed.isNull() && !isList) || urls.size() > maxReplicas || areJoined)
        return fail(ErrorCode::InvalidInput,
                    withLabel(field, userText("datasources.invalidReplicas", u"expected a list of at most %1 URLs"_s, maxReplicas)));
    for (const QString &url : urls)
        TRY(checkSourceUrl(field, url));
    return {};
}

void resolveRedactedSecrets(QMap<QString, Secret> &secrets, bool keepsStored)
{
    for (const QString &name : secrets.keys()) {
        if (secrets.value(name).reveal().toStdString() != redacted)
            continue;
        if (keepsStored)
            secrets.remove(name);
        else
            secrets.insert(name, Secret());
    }
}

} // namespace

Result<void> checkDataSource(const DataSource &source)
{
    if (const auto problem = problemWithUid(source.uid))
        return fail(ErrorCode::InvalidInput, *problem);
    const std::pair<QString, qsizetype> lengths[] = {{u"name"_s, source.name.size()},
                                                     {u"type"_s, source.type.size()},
                                                     {u"user"_s, source.user.size()},
                                                     {u"database"_s, source.database.size()},
                                                     {u"basicAuthUser"_s, source.basicAuthUser.size()}};
    for (const auto &[field, length] : lengths) {
        if (length > longestSourceName)
            return fail(ErrorCode::InvalidInput, userText("validation.fieldTooLong", u"%1 has %2 characters: at most %3 are accepted"_s,
                                                          field, length, longestSourceName));
    }
    TRY(checkSourceUrl(u"url"_s, source.url));
    return checkReplicas(source);
}

DataSourceSettingsCache::Settings DataSourceSettingsCache::find(DataSourceId id, qint64 version)
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_held.find(id);
    return found != m_held.end() && found->second->version == version ? found->second : nullptr;
}

void DataSourceSettingsCache::put(Settings settings)
{
    constexpr std::size_t most = 1000;
    const std::lock_guard lock(m_mutex);
    if (m_held.size() >= most)
        m_held.clear();
    m_held[settings->id] = std::move(settings);
}

void DataSourceSettingsCache::clear()
{
    const std::lock_guard lock(m_mutex);
    m_held.clear();
}

DataSourcesService::DataSourcesService(Database &database, DataSourcesStore &store, SecretBox &secrets, DataSourceSettingsCache &cache)
    : m_database(database), m_store(store), m_secrets(secrets), m_cache(cache)
{}

Result<DataSource> DataSourcesService::found(Result<std::optional<DataSource>> source)
{
    if (!source)
        return tl::unexpected(source.error());
    if (!*source)
        return fail(ErrorCode::NotFound, userText("datasources.notFound", u"Data source not found"_s), u"datasources.notFound"_s);
    auto names = m_store.secretNames((*source)->id);
    if (!names)
        return tl::unexpected(names.error());
    (*source)->secretNames = std::move(*names);
    return std::move(**source);
}

Result<std::vector<DataSource>> DataSourcesService::list(OrgId orgId)
{
    return m_store.list(orgId);
}

Result<DataSource> DataSourcesService::byUid(OrgId orgId, const QString &uid)
{
    return found(m_store.findByUid(orgId, uid));
}

Result<DataSource> DataSourcesService::byName(OrgId orgId, const QString &name)
{
    return found(m_store.findByName(orgId, name));
}

Result<DataSource> DataSourcesService::byId(OrgId orgId, DataSourceId id)
{
    return found(m_store.findById(orgId, id));
}

Result<QMap<QString, QByteArray>> DataSourcesService::seal(OrgId orgId, const QString &uid, const QMap<QString, Secret> &secrets)
{
    QMap<QString, QByteArray> sealed;
    for (auto it = secrets.begin(); it != secrets.end(); ++it) {
        if (it.key().isEmpty() || it.key().size() > longestSourceName)
            return fail(ErrorCode::InvalidInput,
                        withLabel(u"secureJsonData"_s,
                                  userText("datasources.invalidKeyLength", u"expected names of 1 to %1 characters"_s, longestSourceName)));
        if (it.value().isEmpty()) {
            sealed.insert(it.key(), {});
            continue;
        }
        auto bytes = m_secrets.seal(placeOf(orgId, uid, it.key()), it.value());
        if (!bytes)
            return tl::unexpected(bytes.error());
        sealed.insert(it.key(), *bytes);
    }
    return sealed;
}

Result<void> DataSourcesService::write(OrgId orgId, DataSourceDraft &draft, const QMap<QString, QByteArray> &sealed,
                                       std::optional<int> expectedVersion)
{
    DataSource &source = draft.source;
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        if (source.isDefault) {
            if (auto done = m_store.clearDefault(orgId); !done)
                return done;
        }
        if (expectedVersion) {
            const auto updated = m_store.update(orgId, source, *expectedVersion);
            if (!updated)
                return tl::unexpected(updated.error());
            if (!*updated)
                return fail(ErrorCode::PreconditionFailed, {});
        } else {
            const auto id = m_store.insert(orgId, source);
            if (!id)
                return tl::unexpected(id.error());
            source.id = *id;
        }
        for (auto it = sealed.begin(); it != sealed.end(); ++it) {
            if (auto done = m_store.putSecret(source.id, it.key(), it.value()); !done)
                return done;
            if (expectedVersion && draft.secrets.contains(it.key()))
                TRY(m_store.setSecretFromFile(source.id, it.key(), false));
        }
        transaction.publish(u"datasource"_s, source.uid);
        return {};
    });
}

Result<DataSource> DataSourcesService::create(OrgId orgId, DataSourceDraft draft)
{
    DataSource &source = draft.source;
    if (auto good = checkDataSource(source); !good)
        return tl::unexpected(good.error());
    if (source.uid.isEmpty())
        source.uid = randomUid();
    resolveRedactedSecrets(draft.secrets, false);
    const auto sealed = seal(orgId, source.uid, draft.secrets);
    if (!sealed)
        return tl::unexpected(sealed.error());
    const auto done = write(orgId, draft, *sealed, std::nullopt);
    if (!done && done.error().code == ErrorCode::Conflict)
        return taken(source, m_store.findByName(orgId, source.name));
    if (!done)
        return tl::unexpected(done.error());
    logSettingWarnings(source);
    return byId(orgId, source.id);
}

Result<DataSource> DataSourcesService::update(OrgId orgId, const DataSource &existing, DataSourceDraft draft, bool byProvisioning)
{
    if (existing.isReadOnly && !byProvisioning)
        return fail(ErrorCode::Forbidden, userText("datasources.readOnlyUpdate", u"Cannot update read-only data source"_s));
    if (draft.version && *draft.version > 0 && *draft.version != existing.version)
        return staleVersion();
    DataSource &source = draft.source;
    source.id = existing.id;
    if (source.uid.isEmpty())
        source.uid = existing.uid;
    if (!byProvisioning)
        source.isReadOnly = existing.isReadOnly;
    if (auto good = checkDataSource(source); !good)
        return tl::unexpected(good.error());
    resolveRedactedSecrets(draft.secrets, !hasNewOrigin(source, existing));
    auto secrets = source.uid == existing.uid ? Result<QMap<QString, Secret>>() : opened(orgId, existing);
    if (!secrets)
        return tl::unexpected(secrets.error());
    secrets->insert(draft.secrets);
    const auto sealed = seal(orgId, source.uid, *secrets);
    if (!sealed)
        return tl::unexpected(sealed.error());
    const auto done = write(orgId, draft, *sealed, existing.version);
    if (!done && done.error().code == ErrorCode::PreconditionFailed)
        return staleVersion();
    if (!done && done.error().code == ErrorCode::Conflict)
        return taken(source, m_store.findByName(orgId, source.name));
    if (!done)
        return tl::unexpected(done.error());
    logSettingWarnings(source);
    return byId(orgId, source.id);
}

Result<void> DataSourcesService::remove(OrgId orgId, const DataSource &source, bool byProvisioning)
{
    if (source.isReadOnly && !byProvisioning)
        return fail(ErrorCode::Forbidden, userText("datasources.readOnlyDelete", u"Cannot delete read-only data source"_s));
    return m_database.transact([&](Transaction &transaction) {
        transaction.publish(u"datasource"_s, source.uid);
        return m_store.remove(orgId, source.id);
    });
}

Result<QMap<QString, Secret>> DataSourcesService::opened(OrgId orgId, const DataSource &source)
{
    const auto sealed = m_store.sealedSecrets(source.id);
    if (!sealed)
        return tl::unexpected(sealed.error());
    QMap<QString, Secret> secrets;
    for (auto it = sealed->begin(); it != sealed->end(); ++it) {
        auto secret = m_secrets.open(placeOf(orgId, source.uid, it.key()), it.value());
        if (!secret)
            return tl::unexpected(secret.error());
        secrets.insert(it.key(), std::move(*secret));
    }
    return secrets;
}

Result<DataSourceRegistry::Settings> DataSourcesService::open(OrgId orgId, const Result<std::optional<DataSource>> &source)
{
    if (!source)
        return tl::unexpected(source.error());
    if (!*source)
        return DataSourceSettingsCache::Settings();
    if (auto known = m_cache.find((*source)->id, (*source)->version))
        return known;
    const auto secrets = opened(orgId, **source);
    if (!secrets)
        return tl::unexpected(secrets.error());
    DataSourceSettings settings = settingsOf(orgId, **source);
    for (auto it = secrets->begin(); it != secrets->end(); ++it)
        settings.secureJsonData.emplace(it.key().toStdString(), it.value());
    auto shared = std::make_shared<const DataSourceSettings>(std::move(settings));
    m_cache.put(shared);
    return shared;
}

Result<DataSourceRegistry::Settings> DataSourcesService::unsavedSettings(OrgId orgId, const DataSource &existing, DataSourceDraft draft)
{
    TRY(checkDataSource(draft.source));
    const bool keepsStored = !hasNewOrigin(draft.source, existing) && draft.source.type == existing.type;
    resolveRedactedSecrets(draft.secrets, keepsStored);
    auto secrets = TRY(keepsStored ? opened(orgId, existing) : Result<QMap<QString, Secret>>());
    secrets.insert(draft.secrets);
    const auto settings = std::make_shared<DataSourceSettings>(settingsOf(orgId, draft.source));
    settings->version = DataSourceSettings::unsaved;
    for (auto it = secrets.cbegin(); it != secrets.cend(); ++it) {
        if (!it.value().isEmpty())
            settings->secureJsonData.emplace(it.key().toStdString(), it.value());
    }
    return Settings(settings);
}

Result<DataSourceRegistry::Settings> DataSourcesService::find(OrgId orgId, const DataSourceRef &ref)
{
    if (auto builtIn = builtInDataSource(orgId, ref))
        return builtIn;
    const Settings source = TRY(open(orgId, ref.id.isSet()    ? m_store.findById(orgId, ref.id)
                                            : ref.uid.empty() ? m_store.findDefault(orgId)
                                                              : m_store.findByUid(orgId, QString::fromStdString(ref.uid))));
    if (!source || source->jsonData.find("serviceMap") == std::string::npos)
        return source;
    const JsonDocument json = TRY(JsonDocument::parse(source->jsonData));
    const auto linked = std::make_shared<DataSourceSettings>(*source); // not cached, because the other has its own version
    linked->serviceMapSource = open(orgId, m_store.findByUid(orgId, json.root()["serviceMap"]["datasourceUid"].text())).value_or(nullptr);
    return linked;
}

} // namespace mdash
