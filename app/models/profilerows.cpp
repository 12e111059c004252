#include "models/profilerows.h"

#include "models/clusterrows.h"
#include "models/texts.h"
#include "models/traynotifier.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ProfileRows
{
    Q_DECLARE_TR_FUNCTIONS(ProfileRows)
};

Cell watchCell(const Profile &profile, const ProbeResult *seen)
{
    if (!seen)
        return {profile.isWatched ? ProfileRows::tr("Checking…") : ProfileRows::tr("Not monitored"), {}, State::Unknown};
    if (seen->problem != HealthProblem::None)
        return {problemText(seen->problem), {}, State::Down, seen->detail};
    if (seen->seesMessages)
        return {problemText(HealthProblem::None), {}, State::Ok};
    return {ProfileRows::tr("Up; notifications unknown"),
            {},
            State::Ok,
            ProfileRows::tr("Notifications are monitored only while you are signed in.")};
}

/// The open window's status takes precedence over the monitor's probe, unless the probe found a problem.
OpenFacts factsOfProfile(const Profile &profile, const std::vector<ProbeResult> &probes, const QHash<QString, OpenFacts> &open)
{
    const auto found = std::ranges::find(probes, profile.id, &ProbeResult::id);
    const ProbeResult *seen = profile.isWatched && found != probes.end() ? &*found : nullptr;
    OpenFacts facts = open.value(profile.id);
    if (facts.version.isEmpty() || (seen && seen->problem != HealthProblem::None))
        facts.state = seen || !open.contains(profile.id) ? watchCell(profile, seen) : facts.state;
    if (seen && !facts.roundTripMs)
        facts.roundTripMs = seen->roundTripMs;
    return facts;
}

QString comparedLine(const QString &title, const QString &now, const QString &before)
{
    if (before.isEmpty())
        return ProfileRows::tr("%1: %2").arg(title, now);
    return now == before ? ProfileRows::tr("%1: %2 (as before)").arg(title, now)
                         : ProfileRows::tr("%1: %2\n    before: %3").arg(title, now, before);
}

} // namespace

QString environmentText(Environment environment)
{
    return environment == Environment::Production ? ProfileRows::tr("Production")
           : environment == Environment::Test     ? ProfileRows::tr("Test")
                                                  : QString();
}

OpenFacts openFacts(const ConnectionState &connection, const ClusterStatusFeed &statusFeed)
{
    const MemberReport *node = statusFeed.respondingNode();
    if (connection.phase == ConnectionState::Phase::SignInNeeded)
        return {{ProfileRows::tr("Not signed in"), {}, State::Unknown, connection.problem}};
    if (connection.phase != ConnectionState::Phase::Online)
        return {{ProfileRows::tr("Not connected"), {}, State::Degraded, connection.problem}};
    if (!node && statusFeed.databaseFault().isEmpty())
        return {{ProfileRows::tr("Connected"), {}, connection.problem.isEmpty() ? State::Ok : State::Warning, connection.problem},
                {},
                connection.latencyMs};
    return {nodesUpCell(statusFeed), node ? node->version : QString(), connection.latencyMs};
}

std::vector<Column> profileColumns()
{
    return {{u"name"_s, ProfileRows::tr("Cluster")},
            {u"environment"_s, ProfileRows::tr("Environment")},
            {u"state"_s, ProfileRows::tr("State")},
            {u"version"_s, ProfileRows::tr("Version")},
            {u"ms"_s, ProfileRows::tr("Round trip"), true}};
}

std::vector<Row> profileRows(const std::vector<Profile> &profiles, const std::vector<ProbeResult> &probes,
                             const QHash<QString, OpenFacts> &open)
{
    std::vector<Row> rows;
    for (const Profile &profile : profiles) {
        const OpenFacts facts = factsOfProfile(profile, probes, open);
        rows.push_back({profile.id,
                        {{profile.name, {}, State::None, profile.name},
                         {environmentText(profile.environment), {}},
                         facts.state,
                         {facts.version.isEmpty() ? u"–"_s : facts.version, {}},
                         {facts.roundTripMs ? u"%1 ms"_s.arg(*facts.roundTripMs) : u"–"_s, facts.roundTripMs.value_or(-1)}}});
    }
    return rows;
}

std::vector<Column> stepColumns()
{
    return {{u"node"_s, ProfileRows::tr("Node")},
            {u"step"_s, ProfileRows::tr("Step")},
            {u"took"_s, ProfileRows::tr("ms"), true},
            {u"result"_s, ProfileRows::tr("Result")}};
}

std::vector<Row> stepRows(const std::vector<TestStep> &steps)
{
    std::vector<Row> rows;
    for (const TestStep &step : steps) {
        const int number = static_cast<int>(rows.size());
        const State state = step.result == TestStep::Outcome::Passed   ? State::Ok
                            : step.result == TestStep::Outcome::Failed ? State::Down
                                                                       : State::Warning;
        rows.push_back({QString::number(number),
                        {{step.node, number},
                         {step.name, {}, state},
                         {numberText(static_cast<double>(step.ms)), step.ms},
                         {step.text, {}, State::None, step.text}}});
    }
    return rows;
}

QString certificateText(const CertificatePrompt &requested)
{
    const CertificateInfo &now = requested.shown, before = requested.before.value_or(CertificateInfo());
    QStringList lines{comparedLine(u"SHA-256"_s, now.fingerprint, before.fingerprint),
                      comparedLine(ProfileRows::tr("Issued to"), now.owner, before.owner),
                      comparedLine(ProfileRows::tr("Issued by"), now.issuer, before.issuer),
                      comparedLine(ProfileRows::tr("Valid until"), now.validUntil, before.validUntil)};
    if (!before.key.isEmpty())
        lines.append(now.key == before.key ? ProfileRows::tr("Key: unchanged") : ProfileRows::tr("Key: changed"));
    lines.append(comparedLine(ProfileRows::tr("Problem"), requested.problem, {}));
    return lines.join(u'\n');
}

} // namespace mdash::console
