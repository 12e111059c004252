#include "features/datasources/datasources/datasourcesroutes.h"

#include "api/codec/bodyreader.h"
#include "api/warnings.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/datasources/datasources/datasourcereader.h"
#include "features/datasources/datasources/datasourcetypes.h"
#include "features/datasources/datasources/replicaurls.h"
#include "features/datasources/datasources/settingwarnings.h"
#include "platform/http/paging.h"

#include <QLoggingCategory>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Q_LOGGING_CATEGORY(lcDataSources, "mdash.datasources")

/// Scheme, host and port of the URL and of each replica; what else an address holds may be secret.
QString serverOf(const DataSource &source)
{
    QStringList servers;
    for (const QString &text : QStringList{source.url} + replicaUrlsOf(source)) {
        const QUrl url(text.contains("://"_L1) ? text : u"http://"_s + text);
        servers.append(url.toString(QUrl::RemoveUserInfo | QUrl::RemovePath | QUrl::RemoveQuery | QUrl::RemoveFragment));
    }
    return servers.join(u", "_s);
}

/// Stored secrets go to the new server, since clients rely on that; so the log says who sent them there.
void logMove(const DataSource &before, const DataSource &after, const QStringList &givenAnew, const Principal &caller)
{
    if (serverOf(before) == serverOf(after))
        return;
    QStringList kept = after.secretNames;
    kept.removeIf([&](const QString &name) { return givenAnew.contains(name); });
    qCWarning(lcDataSources) << "data source URL changed"
                             << "by" << (caller.login.isEmpty() ? caller.name : caller.login) << "org" << caller.orgId.value << "name"
                             << after.name << "uid" << after.uid << "from" << serverOf(before) << "to" << serverOf(after) << "secrets kept"
                             << kept.join(u", "_s);
}

void writeCommon(JsonWriter &json, const DataSource &source, OrgId orgId)
{
    json.member("id", source.id.value).member("uid", source.uid).member("orgId", orgId.value).member("name", source.name);
    json.member("type", source.type).member("typeLogoUrl", dataSourceLogo(source.type)).member("access", source.access);
    json.member("url", source.url).member("user", source.user).member("database", source.database).member("basicAuth", source.basicAuth);
    json.member("isDefault", source.isDefault).rawMember("jsonData", source.jsonData).member("readOnly", source.isReadOnly);
}

void writeSource(JsonWriter &json, const DataSource &source, OrgId orgId)
{
    json.beginObject();
    writeCommon(json, source, orgId);
    json.member("basicAuthUser", source.basicAuthUser).member("withCredentials", source.withCredentials).member("version", source.version);
    writeWarnings(json, settingWarningsOf(source.type, source.jsonData));
    json.key("secureJsonFields").beginObject();
    for (const QString &name : source.secretNames)
        json.member(name.toStdString(), true);
    json.endObject().endObject();
}

Response savedAnswer(const DataSource &source, OrgId orgId, std::string_view message)
{
    return Response::json(jsonBody([&](JsonWriter &json) {
        json.beginObject().member("id", source.id.value).member("name", source.name).member("message", message).key("datasource");
        writeSource(json, source, orgId);
        writeWarnings(json, settingWarningsOf(source.type, source.jsonData));
        json.endObject();
    }));
}

Result<QMap<QString, Secret>> readSecrets(const JsonValue &object)
{
    QMap<QString, Secret> secrets;
    if (!object.isObject())
        return secrets;
    BodyReader body(object, u"secureJsonData"_s);
    for (const JsonMember &member : object.members())
        secrets.insert(QString::fromUtf8(member.key.data(), static_cast<qsizetype>(member.key.size())), body.secret(member.key));
    return body.done().map([&] { return secrets; });
}

/// GET returns only booleans in `secureJsonFields`, and older clients send empty passwords at the top level.
Result<void> refuseMisplacedSecrets(const JsonValue &root)
{
    static const QRegularExpression secret(u"(password|token|key|secret|cert)$|^httpHeaderValue"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    const auto check = [&](const QString &field, const JsonMember &sent) -> Result<void> {
        if (sent.value.string().empty() || sent.value.string() == root.member("secureJsonData")[sent.key].string())
            return {};
        return fail(ErrorCode::InvalidInput, userText("datasources.misplacedSecret", u"%1 has no effect: expected it in secureJsonData"_s,
                                                      (field + fromUtf8(sent.key)).left(100)));
    };
    for (const JsonMember &member : root.members()) {
        if (fromUtf8(member.key).contains(secret))
            TRY(check({}, member));
    }
    for (const JsonMember &member : root.member("secureJsonFields").members()) {
        if (!asBoolean(member.value))
            TRY(check(u"secureJsonFields."_s, member));
    }
    return {};
}

} // namespace

Result<DataSourceDraft> readSourceDraft(const JsonValue &root)
{
    TRY(refuseMisplacedSecrets(root));
    DataSourceDraft draft;
    DataSource &source = draft.source;
    BodyReader body(root);
    source.name = body.requiredText("name");
    source.type = canonicalSourceType(body.requiredText("type"));
    source.access = body.requiredText("access") == "direct"_L1 ? u"direct"_s : u"proxy"_s;
    source.uid = body.text("uid");
    source.url = body.text("url").trimmed();
    source.user = body.text("user");
    source.database = body.text("database");
    source.basicAuth = body.boolean("basicAuth");
    source.basicAuthUser = body.text("basicAuthUser");
    source.withCredentials = body.boolean("withCredentials");
    source.isDefault = body.boolean("isDefault");
    if (const JsonValue jsonData = body.object("jsonData"); jsonData.isObject())
        source.jsonData = jsonData.json();
    if (const int version = body.version("version"); version > 0)
        draft.version = version;
    auto secrets = readSecrets(body.object("secureJsonData"));
    if (const auto readable = body.done(); !readable)
        return tl::unexpected(readable.error());
    return secrets.map([&](QMap<QString, Secret> known) {
        draft.secrets = std::move(known);
        return std::move(draft);
    });
}

void DataSourcesRoutes::declare(Router &router)
{
    const Access reads = Access::to("datasources:read");
    const Access writes = Access::to("datasources:write");
    const Access deletes = Access::to("datasources:delete");
    const auto changes = [](const std::string &place) { return Effect::writes({"data-source", "uid id name", place}); };
    router.add({Method::Get, "/api/datasources", reads, 0, handler(this, &DataSourcesRoutes::list)});
    router.add({Method::Post, "/api/datasources", Access::to("datasources:create"), changes("/api/datasources/:id"), 1_MiB,
                handler(this, &DataSourcesRoutes::create), WithoutDatabase::Fails, "data_source"});
    router.add({Method::Get, "/api/datasources/id/:name", reads, 0, handler(this, &DataSourcesRoutes::idByName)});
    for (const std::string place : {"/api/datasources/uid/:uid", "/api/datasources/name/:name", "/api/datasources/:id"}) {
        router.add({Method::Get, place, reads, 0, handler(this, &DataSourcesRoutes::read)});
        router.add({Method::Delete, place, deletes, changes(place), 1_KiB, handler(this, &DataSourcesRoutes::remove)});
    }
    router.add({Method::Put, "/api/datasources/uid/:uid", writes, changes("/api/datasources/uid/:uid"), 1_MiB,
                handler(this, &DataSourcesRoutes::update)});
    router.add(
        {Method::Put, "/api/datasources/:id", writes, changes("/api/datasources/:id"), 1_MiB, handler(this, &DataSourcesRoutes::update)});
}

Result<DataSource> DataSourcesRoutes::named(const Request &request, const Principal &caller)
{
    if (const QString uid = request.param("uid"); !uid.isEmpty())
        return m_sources.byUid(caller.orgId, uid);
    if (const QString name = request.param("name"); !name.isEmpty())
        return m_sources.byName(caller.orgId, name);
    return request.idParam("id").and_then([&](qint64 id) { return m_sources.byId(caller.orgId, DataSourceId{id}); });
}

Result<Response> DataSourcesRoutes::list(const Request &request, const Principal &caller)
{
    const QString words = request.query("query").value_or(QString());
    const qint64 limit = request.queryInteger("limit", 0);
    const Paging paging = Paging::of(request, limit > 0 ? limit : Paging::unlimited, Paging::unlimited);
    return m_sources.list(caller.orgId).map([&](std::vector<DataSource> sources) {
        std::erase_if(sources, [&](const DataSource &source) {
            return !source.name.contains(words, Qt::CaseInsensitive) && !source.type.contains(words, Qt::CaseInsensitive);
        });
        const qint64 total = std::ssize(sources);
        Response response = Response::json(jsonBody([&](JsonWriter &json) {
            json.beginArray();
            for (qint64 i = paging.offset(); i < std::min(total, paging.offset() + paging.perPage); ++i) {
                const DataSource &source = sources[static_cast<std::size_t>(i)];
                json.beginObject();
                writeCommon(json, shownTo(caller, source), caller.orgId);
                json.member("typeName", dataSourceTypeName(source.type)).endObject();
            }
            json.endArray();
        }));
        response.headers.emplace_back("X-Total-Count", std::to_string(total));
        return response;
    });
}

Result<Response> DataSourcesRoutes::create(const Request &request, const Principal &caller)
{
    return request.json()
        .and_then([](const JsonDocument &body) { return readSourceDraft(body.root()); })
        .and_then([&](DataSourceDraft draft) { return m_sources.create(caller.orgId, std::move(draft)); })
        .map([&](const DataSource &source) { return savedAnswer(source, caller.orgId, "Datasource added"); });
}

Result<Response> DataSourcesRoutes::read(const Request &request, const Principal &caller)
{
    return named(request, caller).map([&](const DataSource &source) {
        return Response::json(jsonBody([&](JsonWriter &json) { writeSource(json, shownTo(caller, source), caller.orgId); }));
    });
}

Result<Response> DataSourcesRoutes::idByName(const Request &request, const Principal &caller)
{
    return m_sources.byName(caller.orgId, request.param("name")).map([](const DataSource &source) {
        return Response::json(jsonBody([&](JsonWriter &json) { json.beginObject().member("id", source.id.value).endObject(); }));
    });
}

Result<Response> DataSourcesRoutes::update(const Request &request, const Principal &caller)
{
    const auto body = request.json();
    if (!body)
        return tl::unexpected(body.error());
    auto draft = readSourceDraft(body->root());
    if (!draft)
        return tl::unexpected(draft.error());
    const auto existing = named(request, caller);
    if (!existing)
        return tl::unexpected(existing.error());
    restoreRedactedUrls(draft->source, *existing);
    return m_sources.update(caller.orgId, *existing, *draft).map([&](const DataSource &source) {
        logMove(*existing, source, draft->secrets.keys(), caller);
        return savedAnswer(source, caller.orgId, "Datasource updated");
    });
}

Result<Response> DataSourcesRoutes::remove(const Request &request, const Principal &caller)
{
    const auto source = named(request, caller);
    if (!source)
        return tl::unexpected(source.error());
    return m_sources.remove(caller.orgId, *source).map([&] {
        if (!request.param("id").isEmpty())
            return Response::message("Data source deleted");
        return Response::json(jsonBody([&](JsonWriter &json) {
            json.beginObject().member("id", source->id.value).member("message", "Data source deleted").endObject();
        }));
    });
}

} // namespace mdash
