#include "features/maintenance/checks/patroniprobe.h"

#include "base/commontexts.h"
#include "base/json.h"
#include "base/textfile.h"
#include "base/try.h"
#include "model/failurereason.h"
#include "platform/storage/succession.h"
#include "platform/work/executor.h"

#include <QDateTime>
#include <QUrl>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

using PendingResponse = QFuture<Result<EgressResponse>>;

/// Patroni accepts PostgreSQL's spellings.
bool isSwitchedOn(const JsonValue &value)
{
    return value.boolean() || value.integer() == 1 || QStringList{u"on"_s, u"true"_s, u"yes"_s, u"1"_s}.contains(value.text().toLower());
}

struct PatroniMember
{
    QString host;
    JsonDocument state; // from /patroni
    Result<JsonDocument> config; // from /config, which needs etcd
    qint64 time = 0; // of the response, in seconds by the member's clock

    [[nodiscard]] JsonValue operator[](std::string_view field) const { return state.root()[field]; }
    [[nodiscard]] JsonValue setting(std::string_view name) const { return config ? config->root()[name] : JsonValue(); }
    [[nodiscard]] bool isRunningAs(std::string_view role) const
    {
        return (*this)["state"].string() == "running" && (*this)["role"].string() == role;
    }
    [[nodiscard]] bool isPrimary() const { return isRunningAs("primary") || isRunningAs("master"); }
    [[nodiscard]] bool isSynchronous() const { return (*this)["sync_standby"].boolean() || (*this)["quorum_standby"].boolean(); }
    [[nodiscard]] bool hasSynchronousMode() const
    {
        return isSwitchedOn(setting("synchronous_mode")) || setting("synchronous_mode").string() == "quorum";
    }
    [[nodiscard]] bool reachesEtcd() const
    {
        return config && !(*this)["failsafe_mode_is_active"].boolean() &&
               time - (*this)["dcs_last_seen"].integer() <= setting("ttl").integer(30);
    }
    [[nodiscard]] bool mayLead() const
    {
        const JsonValue tags = (*this)["tags"];
        const bool isExcluded = tags["nofailover"].exists() ? isSwitchedOn(tags["nofailover"]) : tags["failover_priority"].integer(1) <= 0;
        return isRunningAs("replica") && !isExcluded && !(*this)["watchdog_failed"].boolean();
    }
};

Result<PatroniMember> patroniMemberOf(const QString &url, PendingResponse &pendingState, PendingResponse &pendingConfig)
{
    pendingState.waitForFinished();
    pendingConfig.waitForFinished();
    const EgressResponse response = TRY(takeResultOf(pendingState));
    const auto state = JsonDocument::parse(response.body);
    if (!state || !state->root()["patroni"].isObject())
        return fail(ErrorCode::BadGateway,
                    userText("checks.notPatroni", u"The response (status %1) is not Patroni's state"_s, response.status));
    const auto config = takeResultOf(pendingConfig).and_then([](const EgressResponse &each) { return JsonDocument::parse(each.body); });
    const auto date = std::ranges::find(response.headers, "date", [](const auto &header) { return std::string_view(header.first); });
    const QString time = date == response.headers.end() ? QString() : QString::fromStdString(date->second).replace("GMT"_L1, "+0000"_L1);
    return PatroniMember{QUrl(url).host(), *state, config,
                         time.isEmpty() ? QDateTime::currentSecsSinceEpoch()
                                        : QDateTime::fromString(time, Qt::RFC2822Date).toSecsSinceEpoch()};
}

/// Patroni promotes only a synchronous standby in its synchronous mode, and otherwise one that lags little.
bool wouldReplace(const PatroniMember &standby, const PatroniMember &primary)
{
    const qint64 lag = primary["xlog"]["location"].integer() - standby["xlog"]["received_location"].integer();
    return standby.mayLead() && standby.reachesEtcd() &&
           (primary.hasSynchronousMode() ? standby.isSynchronous() : lag <= primary.setting("maximum_lag_on_failover").integer(1 << 20));
}

bool hasSpareStandby(const std::vector<PatroniMember> &members, const PatroniMember &primary)
{
    const auto isStreaming = [](const JsonValue &standby) { return standby["state"].string() == "streaming"; };
    const auto mayBeChosen = [](const PatroniMember &member) { return member.mayLead() && !isSwitchedOn(member["tags"]["nosync"]); };
    return std::min(std::ranges::count_if(primary["replication"].elements(), isStreaming), std::ranges::count_if(members, mayBeChosen)) >
           primary.setting("synchronous_node_count").integer(1);
}

} // namespace

PatroniReport probePatroni(Egress &egress, const PatroniUrls &urls, const DatabaseOptions &database)
{
    const auto authority = database.caCertPath.isEmpty() ? std::string() : readTextFile(database.caCertPath, 4).value_or(std::string());
    const auto ask = [&](const QString &url, QLatin1StringView path) {
        return egress.send({.url = (url.endsWith(u'/') ? url + path : url + u'/' + path).toStdString(),
                            .timeout = 2s,
                            .maxBody = 1 << 20,
                            .tlsCaCert = Secret(QByteArray::fromStdString(authority)),
                            .logsFailure = false,
                            .proxy = OutboundProxy()});
    };
    std::vector<std::array<PendingResponse, 2>> pending;
    for (const QString &url : urls.members)
        pending.push_back({ask(url, "patroni"_L1), ask(url, "config"_L1)});
    std::vector<std::pair<QString, PendingResponse>> etcdHealth;
    for (const QString &url : urls.etcd)
        etcdHealth.emplace_back(QUrl(url).host(), ask(url, "health"_L1));
    const QString systemId = database.succession->serverInUse().value_or(ServerFacts()).identity.section(u':', 0, 0);
    PatroniReport report;
    std::vector<PatroniMember> members;
    for (std::size_t i = 0; i < pending.size(); ++i) {
        const QString &url = urls.members[static_cast<qsizetype>(i)];
        const auto member = patroniMemberOf(url, pending[i][0], pending[i][1]);
        if (!member)
            report.failure = withLabel(QUrl(url).host(), withFailureReason(member.error(), true).detail);
        else if (!systemId.isEmpty() && (*member)["database_system_identifier"].text(systemId) != systemId)
            report.failure = withLabel(member->host, userText("checks.otherPatroni", u"This Patroni manages another database"_s));
        else
            members.push_back(*member);
    }
    QStringList workingEtcd, missingEtcd;
    for (auto &[host, health] : etcdHealth) {
        health.waitForFinished();
        const auto response = takeResultOf(health);
        (response && response->status == 200 ? workingEtcd : missingEtcd).append(host);
    }
    const auto hasMajority = [&](qsizetype working) { return urls.etcd.isEmpty() || 2 * working > urls.etcd.size(); };
    report.isPaused = std::ranges::any_of(members, [](const PatroniMember &member) { return member["pause"].boolean(); });
    const auto primary = std::ranges::max_element(
        members, {}, [](const PatroniMember &member) { return std::pair(member.isPrimary(), member["timeline"].integer()); });
    if (primary == members.end() || !primary->isPrimary())
        return report;
    report.primary = primary->host;
    report.lacksEtcd = !primary->reachesEtcd();
    if (report.isPaused || report.lacksEtcd)
        return report;
    if (!hasMajority(workingEtcd.size() - workingEtcd.count(report.primary)))
        report.missingEtcd = missingEtcd;
    for (const PatroniMember &member : members) {
        if (report.missingEtcd.isEmpty() && wouldReplace(member, *primary))
            report.successors.append(member.host);
    }
    const bool isStrict = isSwitchedOn(primary->setting("synchronous_mode_strict"));
    const bool canCommitWithoutOne = !isStrict || hasSpareStandby(members, *primary);
    report.replacesStandby = primary->hasSynchronousMode() && hasMajority(workingEtcd.size() - 1) && canCommitWithoutOne;
    report.lacksSpare = primary->hasSynchronousMode() && !canCommitWithoutOne && !report.successors.isEmpty();
    if (report.lacksSpare)
        report.successors.clear();
    return report;
}

} // namespace mdash
