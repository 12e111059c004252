#include "models/supportbundle.h"

#include "models/errortext.h"
#include "models/profilerows.h"

#include <QDateTime>
#include <QSslSocket>
#include <QSysInfo>

namespace mdash::console {
namespace {

QString bundleTime(qint64 epochMs)
{
    return QDateTime::fromMSecsSinceEpoch(epochMs, Qt::UTC).toString(Qt::ISODateWithMs);
}

void writeBundleConnection(JsonWriter &json, const Profile &profile, const ClusterClient &client)
{
    const ConnectionState &state = client.state();
    json.key("connection").beginObject().member("profile", profile.name).member("environment", environmentText(profile.environment));
    json.member("isReadOnly", profile.isReadOnly).member("hasOwnAuthority", !profile.caFile.isEmpty());
    json.member("hasClientCertificate", !profile.certificateFile.isEmpty()).member("hasSession", client.hasSession());
    json.member("isOnline", state.phase == ConnectionState::Phase::Online).member("node", state.nodeName).member("problem", state.problem);
    json.key("nodes").beginArray();
    for (const QUrl &node : client.nodes())
        json.value(node.toString(QUrl::RemoveUserInfo));
    json.endArray().endObject();
}

void writeBundleLog(JsonWriter &json, const ClientLog &log)
{
    json.key("log").beginArray();
    for (const ClientLog::Entry &entry : log.entries()) {
        json.beginObject().member("time", bundleTime(entry.request.at)).member("event", entry.text);
        json.member("request", requestText(entry.request)).endObject();
    }
    json.endArray();
}

void writeBundleJobs(JsonWriter &json, const Jobs &jobs)
{
    json.key("jobs").beginArray();
    for (const Jobs::Job &job : jobs.all()) {
        json.beginObject().member("time", bundleTime(job.startedAt)).member("job", job.title).member("result", job.result);
        json.member("request", requestText(requestOf(job.error).value_or(RequestInfo()))).endObject();
    }
    json.endArray();
}

/// Masks each string separately, because a pattern applied to the whole document could remove JSON syntax.
void writeWithoutSecrets(JsonWriter &json, const JsonValue &value)
{
    if (value.isString()) {
        json.value(withoutSecrets(value.text()));
    } else if (value.isArray()) {
        json.beginArray();
        for (const JsonValue &element : value.elements())
            writeWithoutSecrets(json, element);
        json.endArray();
    } else if (value.isObject()) {
        json.beginObject();
        for (const auto &[name, content] : value.members())
            writeWithoutSecrets(json.key(name), content);
        json.endObject();
    } else {
        json.raw(value.json());
    }
}

} // namespace

std::string supportBundle(const Profile &profile, const ClusterClient &client, const ClusterStatusFeed &statusFeed, const ClientLog &log,
                          const Jobs &jobs)
{
    std::string whole, masked;
    JsonWriter json(whole), out(masked);
    json.beginObject().member("time", bundleTime(QDateTime::currentMSecsSinceEpoch()));
    json.key("console").beginObject().member("version", QCoreApplication::applicationVersion()).member("qt", qVersion());
    json.member("tls", QSslSocket::sslLibraryVersionString()).member("system", QSysInfo::prettyProductName()).endObject();
    writeBundleConnection(json, profile, client);
    if (statusFeed.cluster())
        writeJson(json.key("cluster"), *statusFeed.cluster());
    writeBundleLog(json, log);
    writeBundleJobs(json, jobs);
    json.endObject();
    const auto document = JsonDocument::parse(whole);
    writeWithoutSecrets(out, document ? document->root() : JsonValue());
    return masked;
}

} // namespace mdash::console
