#include "features/operations/nodes/nodesjson.h"

#include "api/cluster.h"
#include "api/codec/describedjson.h"
#include "platform/cluster/lossprediction.h"
#include "platform/http/response.h"
#include "platform/work/crash.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString levelName(ClusterHealth::Level level)
{
    switch (level) {
    case ClusterHealth::Level::Ok: return u"ok"_s;
    case ClusterHealth::Level::Degraded: return u"degraded"_s;
    case ClusterHealth::Level::Down: break;
    }
    return u"down"_s;
}

HealthMessage sentenceOf(const ClusterHealth &health)
{
    return {health.messageId, health.text, {jsonBody([&](JsonWriter &json) {
                json.beginArray().value(health.ready).value(health.nodes).value(health.names.join(u", "_s)).endArray();
            })}};
}

/// Since when it runs, or since when a node of the cluster has seen it.
qint64 sinceOf(const ClusterOverview &overview)
{
    qint64 since = overview.database.since;
    for (const ClusterNode &node : overview.state.nodes) {
        if (overview.database.since == 0 && node.isLive())
            since = since == 0 ? node.startedAt : std::min(since, node.startedAt);
    }
    return since;
}

MemberReport reportOf(const ClusterNode &node, bool isSelf)
{
    MemberReport report{
        node.id,        node.name,        node.incarnation, node.address,   node.version, node.release, nodeStateName(node.state),
        node.startedAt, node.heartbeatAt, node.clockOffset, node.lastEvent, node.release};
    report.self = isSelf;
    const auto document = JsonDocument::parse(node.detail.toStdString());
    if (!document)
        return report;
    const JsonValue detail = document->root();
    report.url = detail["url"].text();
    report.schema = detail["schema"].integer(node.release);
    if (const QString waitsFor = detail["waitsFor"].text(); !waitsFor.isEmpty())
        report.waitsFor = waitsFor;
    if (detail["load"].isObject()) // of a node of another release, maybe: what is not understood is left out
        DescribedReader(DescribedReader::Nul::Kept).read(detail["load"], {}, report.load);
    return report;
}

ClusterWarningReport reportOf(const Finding &finding)
{
    ClusterWarningReport report{finding.id(), finding.level == FindingLevel::Red ? u"red"_s : u"yellow"_s, finding.kind};
    if (!finding.key.isEmpty())
        report.key = finding.key;
    report.nodes = finding.nodes;
    report.since = finding.since;
    report.messageId = finding.messageId();
    report.text = finding.text;
    report.advice = finding.advice;
    return report;
}

LeaseReport reportOf(const ClusterLease &lease, const ClusterState &state)
{
    const auto holder =
        std::find_if(state.nodes.begin(), state.nodes.end(), [&](const ClusterNode &node) { return node.id == lease.nodeId; });
    return {lease.name, holder == state.nodes.end() ? lease.nodeId : holder->name, lease.epoch, lease.takenAt, lease.leaseUntil};
}

/// What stands at %1, %2 and %3 of an event's sentence.
QStringList argumentsOf(const ClusterEventRow &event)
{
    QStringList all{event.node, event.subject, event.detail};
    all.removeAll(QString());
    return all;
}

UserText textOf(const ClusterEventRow &event)
{
    const QStringList arguments = argumentsOf(event);
    const QString first = arguments.value(0), second = arguments.value(1), third = arguments.value(2);
    if (event.kind == "node-joined"_L1)
        return userText("nodes.started", u"%1 started (%2)."_s, first, second);
    if (event.kind == "node-restarted"_L1)
        return userText("nodes.restartedAfterCrash", u"%1 restarted (%2) after it stopped unexpectedly."_s, first, second);
    if (const auto crash = event.kind == "node-crashed"_L1 ? Crash::parse(event.detail) : std::nullopt)
        return userText("nodes.crashedWith", u"%1 crashed with %2. %3"_s, first, crash->signal, crash->cause());
    if (event.kind == "refusal-lifted"_L1 && event.subject.isEmpty())
        return userText("nodes.refusalEnded", u"A refusal after a crash ended, because the item was saved or deleted."_s);
    if (event.kind == "refusal-lifted"_L1)
        return userText("nodes.refusalLifted", u"%1 lifted a refusal after a crash."_s, first);
    if (event.kind == "node-left"_L1)
        return userText("nodes.shutDown", u"%1 was shut down."_s, first);
    if (event.kind == "node-lost"_L1)
        return userText("nodes.heartbeatLost", u"%1 has sent no heartbeat for 15 s."_s, first);
    if (event.kind == "node-returned"_L1)
        return userText("nodes.heartbeatResumed", u"%1 is sending heartbeats again."_s, first);
    if (event.kind == "node-id-copied"_L1)
        return userText("nodes.identityReplaced", u"%1 had the identity of another running node and was given a new one."_s, first);
    if (event.kind == "drain-ordered"_L1)
        return userText("nodes.drained", u"%1 drained %2."_s, second, first);
    if (event.kind == "resume-ordered"_L1)
        return userText("nodes.resumed", u"%1 resumed %2."_s, second, first);
    if (event.kind == "node-retired"_L1)
        return userText("nodes.retired", u"%1 retired %2."_s, second, first);
    if (event.kind == "cluster-down"_L1)
        return userText("nodes.clusterDown", u"All nodes were down or without the database for %1 from this time."_s, first);
    if (event.kind == "database-outage"_L1)
        return userText("nodes.databaseOutage", u"The database was unavailable for %1."_s, second);
    if (event.kind == "database-failover"_L1)
        return userText("nodes.databaseFailover", u"The database failed over from %1 to %2."_s, third, second);
    if (event.kind == "outage-mode"_L1)
        return userText("nodes.outageMode", u"%1 entered outage mode."_s, first);
    if (event.kind == "outage-sender"_L1)
        return userText("nodes.outageSender", u"%1 began to send the notifications in outage mode."_s, first);
    if (event.kind == "outage-silence-ended"_L1)
        return userText("nodes.outageSilenceEnded", u"The silence %1 from the outage was ended, because %2 no longer has access."_s, first,
                        second);
    if (event.kind == "outage-reads-authorised"_L1)
        return userText("nodes.outageReadsAuthorised", u"%2 authorised %1 to serve users in outage mode without a majority."_s, first,
                        second);
    if (event.kind == "outage-entry-rejected"_L1)
        return userText("nodes.outageEntryRejected", u"%1 could not store this entry of the outage journal: %2."_s, first, second);
    if (event.kind == "outage-alert-unresolved"_L1)
        return userText("nodes.outageAlertUnresolved",
                        u"%1 could not resolve DatabaseUnavailable of its former cluster. Resolve it at its receivers."_s, first);
    if (event.kind == "migrate-run"_L1)
        return userText("nodes.migrateRun", u"%1 ran the command migrate."_s, first);
    if (event.kind == "restore-run"_L1)
        return userText("nodes.restoreRun", u"%1 restored the database from a backup."_s, first);
    if (event.kind == "lease-taken-over"_L1)
        return userText("nodes.leaseTakenOver", u"%1 took over %2."_s, first, second);
    if (event.kind == "schema-made"_L1)
        return userText("nodes.schemaCreated", u"%1 created schema version %2."_s, first, second);
    if (event.kind == "schema-migrated"_L1)
        return userText("nodes.schemaMigrated", u"%1 migrated the schema from version %2 to %3."_s, first, second, third);
    if (event.kind == "schema-contracted"_L1)
        return userText("nodes.schemaCleanup", u"%1 is removing the parts of the schema that only releases before %2 need."_s, first,
                        second);
    if (event.kind == "session-replayed"_L1)
        return userText("nodes.sessionTokenReused",
                        u"A session of %1 was revoked: an outdated session token was used from %2, so the cookie may have been stolen."_s,
                        first, second);
    if (event.kind == "licence-installed"_L1)
        return userText("nodes.licenceInstalled", u"%1 installed a licence for %2."_s, first, second);
    if (event.kind == "licence-removed"_L1)
        return userText("nodes.licenceRemoved", u"%1 removed the licence."_s, first);
    if (event.kind == "finding-went"_L1)
        return userText("cluster.warningResolved", u"Resolved: %1"_s, event.detail);
    return event.kind == "finding-came"_L1 ? event.detail : UserText(event.kind);
}

} // namespace

ClusterReport clusterReportOf(const ClusterOverview &overview, const QString &selfId)
{
    const DatabaseFacts &database = overview.database;
    ClusterReport report{overview.state.clusterId,
                         overview.state.now,
                         levelName(overview.health.level),
                         sentenceOf(overview.health),
                         {database.kind, database.version, u"primary"_s, database.latencyMs, sinceOf(overview)}};
    for (const ClusterNode &node : overview.state.nodes) {
        report.nodes.push_back(reportOf(node, node.id == selfId));
        report.nodes.back().ifLost = node.isLive() ? consequenceOfLosing(overview.state, node) : UserText();
        report.nodes.back().shards = overview.shards.value(u"%1/%2"_s.arg(node.id).arg(node.incarnation));
        const auto detail = JsonDocument::parse(node.detail.toStdString());
        report.nodes.back().awaitsLoadBalancer =
            detail && report.nodes.back().state == "draining"_L1 && detail->root()["awaitsSurvey"].boolean();
        if (detail && node.id == selfId)
            report.publicUrl = detail->root()["publicUrl"].text();
    }
    for (const Finding &finding : overview.findings)
        report.warnings.push_back(reportOf(finding));
    for (const ClusterLease &lease : overview.leases)
        report.leases.push_back(reportOf(lease, overview.state));
    for (const ClusterJob &job : overview.jobs)
        report.jobs.push_back({job.name, job.dueAt, job.runner, job.startedAt, job.finishedAt, job.result, job.message});
    return report;
}

NodeSettingsReport settingsReportOf(const NodeConfig &config)
{
    NodeSettingsReport report{{config.node.id, config.node.name}, config.updatedAt, {}};
    for (const NodeConfig::Setting &setting : config.settings) {
        report.settings.push_back({setting.section, setting.key, setting.value, setting.origin, !setting.others.empty(), {}});
        for (const auto &[node, value] : setting.others)
            report.settings.back().others.push_back({node, value});
    }
    return report;
}

EventList eventListOf(const std::vector<ClusterEventRow> &events)
{
    EventList list;
    for (const ClusterEventRow &event : events)
        list.events.push_back({event.id, event.at, event.kind, event.node, event.subject, u"cluster.event."_s + event.kind, textOf(event),
                               argumentsOf(event)});
    return list;
}

} // namespace mdash
