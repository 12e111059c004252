#include "features/maintenance/restart/restartcheck.h"

#include "base/try.h"
#include "platform/cluster/clusterstate.h"

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QRegularExpression>

#include <thread>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {

namespace {

/// A default that only one side lists belongs to an unused sign-in method or to the other release, and is no change.
std::vector<PlannedSetting> changedSettingsOf(const StartDescription &running, const StartDescription &installed)
{
    std::map<QString, std::pair<StartSetting, StartSetting>> byName;
    const auto nameOf = [](const StartSetting &each) {
        return each.section.isEmpty() ? each.key : QString(each.section + u'.' + each.key);
    };
    for (const StartSetting &setting : running.settings)
        byName[nameOf(setting)].first = setting;
    for (const StartSetting &setting : installed.settings)
        byName[nameOf(setting)].second = setting;
    std::vector<PlannedSetting> changes;
    for (const auto &[name, both] : byName) {
        const auto &[before, after] = both;
        const bool isLoneDefault =
            (before.key.isEmpty() && after.origin == "default"_L1) || (after.key.isEmpty() && before.origin == "default"_L1);
        if (!isLoneDefault && (before.value != after.value || before.print != after.print))
            changes.push_back({name, before.value, after.value});
    }
    return changes;
}

QString changedNamesWith(const NodeRestartPlan &plan, const QStringList &prefixes)
{
    QStringList found;
    for (const PlannedSetting &setting : plan.settings) {
        if (std::ranges::any_of(prefixes, [&](const QString &prefix) { return setting.name.startsWith(prefix); }))
            found.append(setting.name);
    }
    return found.join(u", "_s);
}

/// A fresh copy of the database has the cluster's id and nodes too, but gets no further heartbeat.
Result<bool> receivesHeartbeats(const RestartHost &host, qint64 lastHeartbeat)
{
    for (const QDeadlineTimer deadline(overdueHeartbeat); !deadline.hasExpired();) {
        std::this_thread::sleep_for(2s);
        const auto later = TRY(host.describeInstalled());
        if (later.heartbeatAt > lastHeartbeat)
            return true;
    }
    return false;
}

Result<void> requireRejoin(const RestartHost &host, const NodeRestartPlan &plan, const StartDescription &installed)
{
    if (installed.nodeId != plan.nodeId)
        return fail(ErrorCode::Conflict, userText("restart.otherDataDirectory",
                                                  u"It would use another data directory, and so be another node. Check [paths] data."_s));
    bool rejoins = installed.heartbeatAt > 0;
    if (rejoins && !changedNamesWith(plan, {u"database."_s}).isEmpty())
        rejoins = TRY(receivesHeartbeats(host, installed.heartbeatAt));
    if (!rejoins)
        return fail(
            ErrorCode::Conflict,
            userText("restart.otherDatabase",
                     u"It would not rejoin this cluster: its [database] settings lead to an empty database, a copy or another cluster."_s));
    return {};
}

/// Health checks do not show a wrong path or host name, and a load balancer without them sends requests in the wrong protocol.
void addListenerRisks(NodeRestartPlan &plan, const StartDescription &running, const StartDescription &installed)
{
    const QString visible = changedNamesWith(plan, {u"server.protocol"_s, u"server.root_url"_s, u"server.serve_from_sub_path"_s,
                                                    u"server.domain"_s, u"server.enforce_domain"_s});
    const QString listener =
        changedNamesWith(plan, {u"server.http_"_s, u"server.socket"_s, u"server.cert_"_s, u"server.min_tls_version"_s});
    if (!visible.isEmpty())
        plan.risks.append(
            userText("restart.addressChanges", u"Requests will fail unless the load balancer fits the change of %1."_s, visible));
    if (!listener.isEmpty() && plan.publicUrl.isEmpty())
        plan.risks.append(
            userText("restart.listenerChanges", u"Nothing can check that users reach the node after the change of %1."_s, listener));
    if (running.hasPublicCertificate && !installed.hasPublicCertificate)
        plan.risks.append(userText("restart.certificateChanges", u"The node would have no valid certificate for the host of root_url."_s));
}

/// The proof through the load balancer does not sign in.
void addSignInRisks(NodeRestartPlan &plan)
{
    static const QRegularExpression decidesSignIn(uR"(^(security\.cookie_|auth\.(login_cookie_name|disable_login|\w+\.)))"_s);
    QStringList names;
    for (const PlannedSetting &setting : plan.settings) {
        if (setting.name.contains(decidesSignIn))
            names.append(setting.name);
    }
    if (!names.isEmpty())
        plan.risks.append(userText("restart.signInChanges", u"Users may be signed out, or unable to sign in, after the change of %1."_s,
                                   names.join(u", "_s)));
}

void addAlertingRisks(NodeRestartPlan &plan)
{
    static const QRegularExpression runsRules(uR"(^(unified_)?alerting\.(enabled|execute_alerts)$)"_s);
    for (const PlannedSetting &setting : plan.settings) {
        if (setting.name.contains(runsRules) && setting.after.compare("true"_L1, Qt::CaseInsensitive) != 0)
            plan.risks.append(
                userText("restart.alertingChanges", u"The node may stop evaluating alert rules after the change of %1."_s, setting.name));
    }
}

Result<void> compareWithInstalled(const RestartHost &host, NodeRestartPlan &plan)
{
    const StartDescription running = TRY(host.describeRunning());
    plan.nodeId = running.nodeId;
    plan.running = running.program;
    const auto installed = TRY(host.describeInstalled());
    plan.installed = installed.program;
    plan.findings = installed.findings;
    plan.settings = changedSettingsOf(running, installed);
    QStringList parts{installed.program.path, installed.program.version, installed.program.commit};
    for (const StartSetting &setting : installed.settings)
        parts += {setting.section, setting.key, setting.value, setting.print};
    plan.digest = restartDigestOf(parts);
    plan.addedConnections = installed.workerThreads > 0 ? installed.workerThreads - running.workerThreads : 0;
    addListenerRisks(plan, running, installed);
    addSignInRisks(plan);
    addAlertingRisks(plan);
    if (installed.refusesPublicHost && !running.refusesPublicHost)
        return fail(ErrorCode::Conflict, userText("restart.otherDomain",
                                                  u"enforce_domain would turn users away, because domain is not the host of root_url."_s));
    if (installed.listener != running.listener)
        TRY(host.tryListener(installed.listener));
    return requireRejoin(host, plan, installed);
}

} // namespace

QString restartDigestOf(const QStringList &parts)
{
    return QString::fromLatin1(QCryptographicHash::hash(parts.join(QChar::Null).toUtf8(), QCryptographicHash::Sha256).toHex().left(24));
}

NodeRestartPlan checkOwnRestart(const RestartHost &host, const PublicReach &reach)
{
    NodeRestartPlan plan;
    if (reach.reachesSelf)
        plan.publicUrl = reach.url;
    else if (reach.url.isEmpty())
        plan.notes.append(
            userText("restart.notProbed", u"No load balancer is probed, so the node's return is not checked from outside."_s));
    else
        plan.notes.append(
            userText("restart.notBalanced", u"The node does not respond through %1 now, so its return is not checked there."_s, reach.url));
    if (const auto compared = compareWithInstalled(host, plan); !compared)
        plan.refusal = compared.error().detail;
    return plan;
}

} // namespace mdash
