#include "pages/authentication/authenticationrows.h"

#include "languages/servertexts.h"
#include "models/peoplerows.h"
#include "models/texts.h"

#include <QCoreApplication>
#include <QJsonDocument>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct AuthTexts
{
    Q_DECLARE_TR_FUNCTIONS(AuthenticationRows)
};

Cell methodStatusCell(const SignInMethod &method)
{
    if (isMisconfigured(method))
        return {AuthTexts::tr("Misconfigured"), 0, State::Warning};
    return method.isEnabled ? Cell{AuthTexts::tr("Enabled"), 1, State::Ok} : Cell{AuthTexts::tr("Disabled"), 2, State::Disabled};
}

QString membershipText(const QString &role)
{
    return role.isEmpty() ? AuthTexts::tr("Not a member") : roleText(role);
}

QString groupsText(const QStringList &groups)
{
    constexpr qsizetype maxShown = 20;
    const QString shown = groups.mid(0, maxShown).join(u'\n');
    return groups.size() > maxShown ? shown + u"\n… (+%1)"_s.arg(groups.size() - maxShown) : shown;
}

} // namespace

bool isMisconfigured(const SignInMethod &method)
{
    return method.isEnabled && !method.problem.isEmpty();
}

bool isWebUrl(const QUrl &url)
{
    return url.scheme() == "https"_L1 || url.scheme() == "http"_L1;
}

std::vector<Column> signInMethodColumns()
{
    return {{u"method"_s, AuthTexts::tr("Method")},
            {u"status"_s, AuthTexts::tr("Status")},
            {u"section"_s, AuthTexts::tr("Section"), false, true},
            {u"source"_s, AuthTexts::tr("Settings from"), false, true}};
}

Row signInMethodRow(const SignInMethod &method)
{
    const QString source = method.isStored ? AuthTexts::tr("Database") : AuthTexts::tr("Configuration file");
    return {method.provider, {{method.name, {}}, methodStatusCell(method), {u"auth.%1"_s.arg(method.provider), {}}, {source, {}}}};
}

std::vector<Fact> signInMethodFacts(const SignInMethod &method)
{
    return {{AuthTexts::tr("Status"), methodStatusCell(method)},
            {AuthTexts::tr("Problem"), {isMisconfigured(method) ? serverText(method.problem) : QString(), {}}},
            {AuthTexts::tr("Callback URL"), {method.callbackUrl, {}}}};
}

std::vector<Column> identityConflictColumns()
{
    return {{u"login"_s, AuthTexts::tr("External identity")},
            {u"email"_s, AuthTexts::tr("E-mail"), false, true},
            {u"method"_s, AuthTexts::tr("Method")},
            {u"user"_s, AuthTexts::tr("Existing user")},
            {u"time"_s, AuthTexts::tr("Last attempt"), true, true}};
}

Row identityConflictRow(const IdentityConflict &conflict)
{
    const QString user = conflict.userIsServerAdmin ? AuthTexts::tr("%1, server admin").arg(conflict.userLogin) : conflict.userLogin;
    return {QString::number(conflict.id),
            {{conflict.login, {}}, {conflict.email, {}}, {conflict.provider, {}}, {user, {}}, {timeText(conflict.time), conflict.time}},
            {},
            QVariant::fromValue(conflict)};
}

std::vector<Column> signInConnectivityColumns()
{
    return {{u"node"_s, AuthTexts::tr("Node")}, {u"status"_s, AuthTexts::tr("Status")}, {u"address"_s, AuthTexts::tr("Address")}};
}

std::vector<Row> signInConnectivityRows(const SignInConnectivity &connectivity)
{
    std::vector<Row> rows;
    for (const SignInNodeConnectivity &node : connectivity.nodes) {
        const auto add = [&](State state, const QString &status, const QString &address) {
            rows.push_back(
                {QString::number(rows.size()), {{node.node, {}}, {status, state == State::Ok ? 1 : 0, state, status}, {address, {}}}});
        };
        if (!node.hasResponded)
            add(State::Unknown, AuthTexts::tr("The node did not respond"), {});
        else if (node.endpoints.empty())
            add(State::Info, AuthTexts::tr("No address to check"), {});
        for (const SignInEndpoint &endpoint : node.endpoints) {
            const bool isReachable = endpoint.error.isEmpty();
            add(isReachable ? State::Ok : State::Down, isReachable ? AuthTexts::tr("Reachable") : serverText(endpoint.error),
                endpoint.address);
        }
    }
    return rows;
}

std::vector<Fact> signInUserFacts(const SignInReport &report)
{
    QStringList roles, teams;
    if (report.isServerAdmin)
        roles.append(AuthTexts::tr("Server administrator"));
    for (const SignInRole &role : report.roles)
        roles.append(AuthTexts::tr("%1: %2 (now: %3)").arg(role.orgName, membershipText(role.role), membershipText(role.currentRole)));
    for (const SignInTeam &team : report.teams) {
        const QString result = team.group.isEmpty() ? AuthTexts::tr("Not a member") : AuthTexts::tr("Member through %1").arg(team.group);
        teams.append(u"%1 / %2: %3"_s.arg(team.orgName, team.name, result));
    }
    return {{AuthTexts::tr("Subject ID"), {report.subject, {}}},
            {AuthTexts::tr("Login"), {report.login, {}}},
            {AuthTexts::tr("Name"), {report.name, {}}},
            {AuthTexts::tr("E-mail"), {report.email, {}}},
            {AuthTexts::tr("Groups"), {groupsText(report.groups), {}}},
            {AuthTexts::tr("Roles"), {roles.join(u'\n'), {}}},
            {AuthTexts::tr("Teams"), {teams.join(u'\n'), {}}}};
}

std::vector<Fact> signInStepFacts(const SignInReport &report)
{
    std::vector<Fact> facts;
    for (const SignInStep &step : report.steps)
        facts.push_back({step.setting, {serverText(step.result), {}}});
    return facts;
}

QString signInSourcesText(const SignInReport &report)
{
    QStringList parts;
    for (const SignInSource &source : report.sources) {
        const QByteArray json = QByteArray::fromStdString(source.content.text);
        const QJsonDocument document = QJsonDocument::fromJson(json);
        parts << serverText(source.name) << QString::fromUtf8(document.isNull() ? json : document.toJson());
    }
    return parts.join(u'\n');
}

} // namespace mdash::console
