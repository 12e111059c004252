#include "models/hostdiagnosis.h"

#include "languages/servertexts.h"
#include "models/texts.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct HostTexts
{
    Q_DECLARE_TR_FUNCTIONS(HostDiagnosis)
};

/// The same role at the same host, as one or more nodes find it.
struct SharedFinding : HostFinding
{
    QStringList nodes;
};
using SharedFindings = std::vector<SharedFinding>;

/// Where nodes disagree, the role with the lower order counts: one that reaches a host, or knows of its successor, knows more.
Cell hostRoleCell(const QString &role)
{
    const std::vector<std::tuple<QLatin1StringView, QString, State>> roles{
        {"superseded"_L1, HostTexts::tr("Superseded"), State::Warning},
        {"primary"_L1, HostTexts::tr("Primary"), State::Info},
        {"writable"_L1, HostTexts::tr("Writable, but not used"), State::Warning},
        {"read-only"_L1, HostTexts::tr("Read-only primary"), State::Warning},
        {"outdated"_L1, HostTexts::tr("Standby of a former primary"), State::Warning},
        {"standby"_L1, HostTexts::tr("Standby"), State::Info},
        {"foreign"_L1, HostTexts::tr("Without this cluster's data"), State::Down},
        {"refusing"_L1, HostTexts::tr("Refuses the connection"), State::Down},
        {"down"_L1, HostTexts::tr("Down"), State::Down}};
    for (int order = 0; const auto &[id, text, state] : roles) {
        if (++order; id == role)
            return {text, order, state};
    }
    return {HostTexts::tr("Unknown"), 0, State::Unknown};
}

/// Whether @p host is known to have every change that @p other has.
bool hasAllChangesOf(const HostFinding &host, const HostFinding &other)
{
    return !other.progress.empty() && std::ranges::all_of(other.progress, [&](const auto &source) {
        return host.progress.contains(source.first) && host.progress.at(source.first) >= source.second;
    });
}

SharedFindings sharedFindingsOf(const std::vector<NodeOutageReadiness> &nodes)
{
    SharedFindings findings;
    for (const NodeOutageReadiness &node : nodes) {
        for (const HostFinding &host : node.hosts.value_or(std::vector<HostFinding>())) {
            auto same =
                std::ranges::find_if(findings, [&](const auto &each) { return each.address == host.address && each.role == host.role; });
            if (same == findings.end())
                same = findings.insert(same, {host, {}});
            else if (hasAllChangesOf(host, *same)) // this node has asked later
                *same = {host, same->nodes};
            same->nodes.append(node.name);
        }
    }
    std::ranges::sort(findings, {}, [](const auto &each) { return std::pair(each.address, hostRoleCell(each.role).order.toInt()); });
    return findings;
}

/// Empty if there is no standby, or their positions cannot be compared.
QStringList furthestStandbysOf(SharedFindings hosts)
{
    std::erase_if(hosts, [](const HostFinding &host) { return host.role != "standby"_L1; });
    QStringList furthest;
    for (const HostFinding &host : hosts) {
        if (std::ranges::all_of(hosts, [&](const HostFinding &other) { return &other == &host || hasAllChangesOf(host, other); }))
            furthest.append(host.address);
    }
    return furthest;
}

QString addressWithRole(const SharedFindings &hosts, QLatin1StringView role, bool onlyLastPrimary = false)
{
    const auto found =
        std::ranges::find_if(hosts, [&](const auto &host) { return host.role == role && (host.wasPrimary || !onlyLastPrimary); });
    return found == hosts.end() ? QString() : found->address;
}

/// Empty unless a server responds beside which a promotion would make a second primary.
QString adviceAgainstPromotion(const SharedFindings &hosts)
{
    if (const QString host = addressWithRole(hosts, "primary"_L1); !host.isEmpty())
        return HostTexts::
            tr("The primary %1 responds, so do not promote a standby. Check its log, its disk, its synchronous standby and the nodes' connections to it.")
                .arg(host);
    if (const QString host = addressWithRole(hosts, "writable"_L1); !host.isEmpty())
        return HostTexts::tr("%1 accepts writes, so do not promote another server. The nodes turn to it unless the primary comes back.")
            .arg(host);
    if (const QString host = addressWithRole(hosts, "read-only"_L1); !host.isEmpty())
        return HostTexts::tr("The primary %1 accepts no writes. Make it writable again, or finish the switchover.").arg(host);
    if (const QString host = addressWithRole(hosts, "refusing"_L1, true) + addressWithRole(hosts, "foreign"_L1, true); !host.isEmpty())
        return HostTexts::tr("The primary %1 responds, but the nodes cannot use it. Correct the cause that the table shows.").arg(host);
    return {};
}

/// Whether a standby that cannot be asked may have been further, or the data of @p standby ends well before the outage.
bool mayLackChanges(const QString &standby, const SharedFindings &hosts, const std::vector<NodeOutageReadiness> &nodes)
{
    constexpr qint64 heartbeatGap = 10'000; // nodes write one every 5 s
    const qint64 heartbeatAt = std::ranges::find(hosts, standby, &HostFinding::address)->heartbeatAt;
    const auto isUnseen = [](const HostFinding &host) {
        return !host.wasPrimary && (host.role == "down"_L1 || host.role == "refusing"_L1);
    };
    const auto wroteLater = [&](const auto &node) { return node.outage && node.outage->since > heartbeatAt + heartbeatGap; };
    return std::ranges::any_of(hosts, isUnseen) || std::ranges::any_of(nodes, wroteLater);
}

QString adviceWithoutPrimary(const SharedFindings &hosts, const QStringList &furthest, const std::vector<NodeOutageReadiness> &nodes)
{
    const bool hasOnlySuperseded = addressWithRole(hosts, "standby"_L1).isEmpty() && !addressWithRole(hosts, "superseded"_L1).isEmpty();
    if (std::ranges::any_of(nodes, &NodeOutageReadiness::usesPatroni) && !hasOnlySuperseded)
        return HostTexts::tr(
            "Patroni promotes a standby within half a minute, unless that could lose changes. Do not promote one by hand. If it does not, start the servers that are down, and the services etcd and patroni on each. A paused Patroni neither starts nor promotes anything, so also run \"patronictl -c /etc/patroni/config.yml resume\" on one of them.");
    if (!furthest.isEmpty() && mayLackChanges(furthest.first(), hosts, nodes))
        return HostTexts::
            tr("Of the standbys that respond, %1 is furthest ahead, but it may lack changes that users have saved. Start the servers that are down. Promote it only if they are gone for good.")
                .arg(furthest.first());
    if (furthest.size() == 1)
        return HostTexts::
            tr("Of the standbys that respond, %1 is furthest ahead. If nothing promotes a standby by itself, promote that one or start the primary again.")
                .arg(furthest.first());
    if (furthest.size() > 1)
        return HostTexts::
            tr("Of the standbys that respond, these are equally far ahead: %1. If nothing promotes a standby by itself, promote one of them or start the primary again.")
                .arg(furthest.join(u", "_s));
    if (!addressWithRole(hosts, "standby"_L1).isEmpty())
        return HostTexts::tr(
            "The standbys' positions cannot be compared here. If nothing promotes a standby by itself, compare them on the servers and promote the one that is furthest ahead, or start the primary again.");
    if (const QString host = addressWithRole(hosts, "superseded"_L1); !host.isEmpty())
        return HostTexts::
            tr("%1 responds, but lacks the latest changes. Start the primary or a standby that is down. If all of them are gone for good, give up those changes: run \"metrics-dashboard-server admin accept-database-server %1\" on a node.")
                .arg(host);
    return HostTexts::tr(
        "No current standby responds at [database] host. Start the primary again, or make its address lead to a promoted standby.");
}

QString hostDetailsOf(const HostFinding &host)
{
    QStringList sentences{serverText(host.error)};
    if (host.role == "standby"_L1 || host.role == "outdated"_L1)
        sentences.append(host.position.isEmpty() ? HostTexts::tr("Its position is unknown.")
                                                 : HostTexts::tr("Its position is %1.").arg(host.position));
    if (host.heartbeatAt > 0 && host.role != "foreign"_L1)
        sentences.append(HostTexts::tr("Its newest heartbeat is from %1.").arg(timeText(host.heartbeatAt)));
    return sentences.join(u' ').simplified();
}

/// Also adds a row for the nodes whose findings are unknown.
void addHostRows(HostDiagnosis &diagnosis, const SharedFindings &findings, const QStringList &furthest, const QStringList &unknown)
{
    for (const SharedFinding &each : findings) {
        Cell state = hostRoleCell(each.role);
        if (each.role == "standby"_L1 && furthest.contains(each.address))
            state.text = HostTexts::tr("Standby, furthest ahead");
        if (each.role == "down"_L1 && each.wasPrimary)
            state.text = HostTexts::tr("Down, was the primary");
        diagnosis.rows.push_back(
            {each.address + each.role,
             {{each.address, static_cast<int>(diagnosis.rows.size())}, state, {each.nodes.join(u", "_s)}, {hostDetailsOf(each)}}});
        if (diagnosis.hosts.empty() || diagnosis.hosts.back().address != each.address)
            diagnosis.hosts.push_back({each.address, {state.text, {}, state.state, hostDetailsOf(each)}});
        else
            diagnosis.hosts.back().state = {HostTexts::tr("The nodes disagree"), {}, State::Warning};
    }
    if (!unknown.isEmpty())
        diagnosis.rows.push_back({u"unknown"_s,
                                  {{HostTexts::tr("All servers"), static_cast<int>(diagnosis.rows.size())},
                                   hostRoleCell({}),
                                   {unknown.join(u", "_s)},
                                   {HostTexts::tr("A node reports nothing if it does not respond, or runs an older version.")}}});
}

} // namespace

HostDiagnosis diagnoseHosts(const std::vector<NodeOutageReadiness> &nodes)
{
    const SharedFindings findings = sharedFindingsOf(nodes);
    if (findings.empty())
        return {};
    SharedFindings hosts;
    std::ranges::unique_copy(findings, std::back_inserter(hosts), {}, &HostFinding::address);
    HostDiagnosis diagnosis;
    QStringList furthest, unknown;
    diagnosis.advice = adviceAgainstPromotion(hosts);
    if (diagnosis.advice.isEmpty()) {
        const QString lost = addressWithRole(hosts, "down"_L1, true);
        diagnosis.missingPrimary = lost.isEmpty() ? HostTexts::tr("The database has no primary.")
                                                  : HostTexts::tr("The primary database server %1 is down.").arg(lost);
        furthest = furthestStandbysOf(hosts);
        diagnosis.advice = adviceWithoutPrimary(hosts, furthest, nodes);
    }
    for (const NodeOutageReadiness &node : nodes) {
        if (!node.hosts)
            unknown.append(node.name);
    }
    if (!unknown.isEmpty() && !diagnosis.missingPrimary.isEmpty())
        diagnosis.advice +=
            u' ' + HostTexts::tr("Nodes that report nothing may still reach the primary, so make sure that it has stopped.");
    addHostRows(diagnosis, findings, furthest, unknown);
    return diagnosis;
}

std::vector<Column> hostFindingColumns()
{
    return {{u"server"_s, HostTexts::tr("Server")},
            {u"state"_s, HostTexts::tr("State")},
            {u"nodes"_s, HostTexts::tr("According to")},
            {u"details"_s, HostTexts::tr("Details")}};
}

} // namespace mdash::console
