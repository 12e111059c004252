#include "pages/access/accessrows.h"

#include "models/peoplerows.h"
#include "models/texts.h"
#include "pages/access/accesstexts.h"

#include <QDateTime>
#include <QLocale>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

template<class Report, class KeyOf, class CellsOf>
std::vector<Row> rowsOfReports(const std::vector<Report> &reports, KeyOf keyOf, CellsOf cellsOf)
{
    std::vector<Row> rows;
    for (const Report &report : reports)
        rows.push_back({QVariant(std::invoke(keyOf, report)).toString(), cellsOf(report), {}, QVariant::fromValue(report)});
    return rows;
}

Column optionalColumn(const QString &id, const QString &title)
{
    return {.id = id, .title = title, .isOptional = true};
}

Cell amountCell(qint64 amount)
{
    return {QLocale().toString(amount), amount};
}

} // namespace

Cell momentCell(const QString &isoTime)
{
    const QDateTime time = QDateTime::fromString(isoTime, Qt::ISODate);
    return {timeText(time.toMSecsSinceEpoch()), time.toMSecsSinceEpoch()};
}

std::vector<Column> organisationColumns()
{
    return {{u"name"_s, AccessTexts::tr("Name")}, {u"id"_s, AccessTexts::tr("ID"), true}, {u"state"_s, AccessTexts::tr("Status")}};
}

std::vector<Row> organisationRows(const std::vector<OrganisationHit> &organisations, qint64 currentId)
{
    return rowsOfReports(organisations, &OrganisationHit::id, [currentId](const OrganisationHit &each) {
        return std::vector<Cell>{
            {each.name}, {QString::number(each.id), each.id}, each.id == currentId ? chipCell({AccessTexts::tr("Current")}) : Cell()};
    });
}

std::vector<Column> organisationMemberColumns()
{
    return {
        {u"login"_s, AccessTexts::tr("Login")}, optionalColumn(u"name"_s, AccessTexts::tr("Name")), {u"role"_s, AccessTexts::tr("Role")}};
}

std::vector<Row> organisationMemberRows(const std::vector<OrgUserReport> &people)
{
    return rowsOfReports(people, &OrgUserReport::userId,
                         [](const OrgUserReport &each) { return std::vector<Cell>{{each.login}, {each.name}, {roleText(each.role)}}; });
}

std::vector<Column> membershipColumns()
{
    return {{u"organisation"_s, AccessTexts::tr("Organisation")}, {u"role"_s, AccessTexts::tr("Role")}};
}

std::vector<Row> membershipRows(const std::vector<MembershipReport> &memberships)
{
    return rowsOfReports(memberships, &MembershipReport::orgId,
                         [](const MembershipReport &each) { return std::vector<Cell>{{each.name}, {roleText(each.role)}}; });
}

std::vector<Column> invitationColumns()
{
    return {{u"email"_s, AccessTexts::tr("E-mail")},
            {u"name"_s, AccessTexts::tr("Name")},
            {u"role"_s, AccessTexts::tr("Role")},
            {u"by"_s, AccessTexts::tr("Invited by")},
            {u"created"_s, AccessTexts::tr("Created")}};
}

std::vector<Row> invitationRows(const std::vector<InvitationReport> &invitations)
{
    return rowsOfReports(invitations, &InvitationReport::code, [](const InvitationReport &each) {
        return std::vector<Cell>{{each.email}, {each.name}, {roleText(each.role)}, {each.invitedByLogin}, momentCell(each.createdOn)};
    });
}

std::vector<Column> teamColumns()
{
    return {{u"name"_s, AccessTexts::tr("Name")},
            optionalColumn(u"email"_s, AccessTexts::tr("E-mail")),
            {u"members"_s, AccessTexts::tr("Members"), true}};
}

std::vector<Row> teamRows(const std::vector<TeamReport> &teams)
{
    return rowsOfReports(teams, &TeamReport::id,
                         [](const TeamReport &team) { return std::vector<Cell>{{team.name}, {team.email}, amountCell(team.memberCount)}; });
}

std::vector<Column> teamMemberColumns()
{
    return {{u"login"_s, AccessTexts::tr("Login")},
            optionalColumn(u"name"_s, AccessTexts::tr("Name")),
            optionalColumn(u"email"_s, AccessTexts::tr("E-mail")),
            {u"role"_s, AccessTexts::tr("Role")}};
}

std::vector<Row> teamMemberRows(const std::vector<TeamMemberReport> &people)
{
    return rowsOfReports(people, &TeamMemberReport::userId, [](const TeamMemberReport &each) {
        const QString role = each.permission == teamAdministrator ? roleText(u"Admin"_s) : AccessTexts::tr("Member");
        return std::vector<Cell>{{each.login}, {each.name}, {each.email}, {role}};
    });
}

std::vector<Column> teamGrantColumns()
{
    return {{u"on"_s, AccessTexts::tr("Granted on")},
            {u"permission"_s, AccessTexts::tr("Permission")},
            optionalColumn(u"reach"_s, AccessTexts::tr("Applies to"))};
}

std::vector<Row> teamGrantRows(const std::vector<TeamGrant> &grants)
{
    const auto keyOf = [](const TeamGrant &grant) { return QString(grant.kind + u'/' + grant.uid); };
    return rowsOfReports(grants, keyOf, [](const TeamGrant &grant) {
        const bool isFolder = grant.kind == "folder"_L1;
        return std::vector<Cell>{{.text = grant.title, .icon = isFolder ? u"folder"_s : u"layout-dashboard"_s},
                                 {grantedPermissionText(grant.permission)},
                                 {isFolder ? AccessTexts::tr("The folder and its contents") : AccessTexts::tr("This dashboard")}};
    });
}

QString sessionClientText(const SessionReport &session)
{
    if (session.isActive)
        return AccessTexts::tr("This console");
    if (session.isConsole)
        return AccessTexts::tr("Console");
    const QString program = session.browser == "Other"_L1 ? AccessTexts::tr("Other program")
                                                          : u"%1 %2"_s.arg(session.browser, session.browserVersion.section(u'.', 0, 0));
    return session.os == "Other"_L1 ? program : u"%1, %2"_s.arg(program, session.os);
}

std::vector<Column> sessionColumns(bool namesUser)
{
    const std::vector<Column> all{{u"user"_s, AccessTexts::tr("User")},
                                  {u"client"_s, AccessTexts::tr("Client")},
                                  optionalColumn(u"address"_s, AccessTexts::tr("IP address")),
                                  optionalColumn(u"started"_s, AccessTexts::tr("Signed in")),
                                  {u"seen"_s, AccessTexts::tr("Last seen"), true}};
    return {all.begin() + (namesUser ? 0 : 1), all.end()};
}

std::vector<Row> sessionRows(const std::vector<SessionReport> &sessions)
{
    return rowsOfReports(sessions, &SessionReport::id, [](const SessionReport &each) {
        return std::vector<Cell>{
            {each.login}, {sessionClientText(each)}, {each.clientIp}, momentCell(each.createdAt), lastSeenCell(each.seenAt)};
    });
}

std::vector<Row> sessionRowsOfOneUser(const std::vector<SessionReport> &sessions)
{
    std::vector<Row> rows = sessionRows(sessions);
    for (Row &row : rows)
        row.cells.erase(row.cells.begin());
    return rows;
}

Cell tokenExpiryCell(const std::optional<QString> &isoTime)
{
    constexpr qint64 minute = 60'000, warning = minute * 60 * 24 * 14;
    if (!isoTime)
        return {u"–"_s, std::numeric_limits<qint64>::max()};
    Cell cell = momentCell(*isoTime);
    const qint64 left = cell.order.toLongLong() - QDateTime::currentMSecsSinceEpoch();
    if (left <= 0)
        return {AccessTexts::tr("Expired on %1").arg(cell.text), cell.order, State::Down};
    if (left < warning)
        return {AccessTexts::tr("Expires in %1").arg(durationText(left)), cell.order, State::Warning, cell.text};
    return cell;
}

std::vector<Column> serviceAccountColumns()
{
    return {{u"name"_s, AccessTexts::tr("Name")},           optionalColumn(u"login"_s, AccessTexts::tr("Login")),
            {u"role"_s, AccessTexts::tr("Role")},           {u"state"_s, AccessTexts::tr("State")},
            {u"tokens"_s, AccessTexts::tr("Tokens"), true}, {u"expiry"_s, AccessTexts::tr("Next expiry")}};
}

std::vector<Row> serviceAccountRows(const std::vector<ServiceAccountReport> &accounts)
{
    return rowsOfReports(accounts, &ServiceAccountReport::id, [](const ServiceAccountReport &each) {
        return std::vector<Cell>{{each.name},
                                 {each.login},
                                 {roleText(each.role)},
                                 accountStateCell(each.isDisabled),
                                 amountCell(each.tokens),
                                 tokenExpiryCell(each.firstTokenExpiration)};
    });
}

std::vector<Column> tokenColumns()
{
    return {{u"name"_s, AccessTexts::tr("Name")},
            {u"expiry"_s, AccessTexts::tr("Expiry")},
            optionalColumn(u"created"_s, AccessTexts::tr("Created")),
            {u"used"_s, AccessTexts::tr("Last used"), true, true}};
}

std::vector<Row> tokenRows(const std::vector<TokenReport> &tokens)
{
    return rowsOfReports(tokens, &TokenReport::id, [](const TokenReport &each) {
        return std::vector<Cell>{
            {each.name}, tokenExpiryCell(each.expiration), momentCell(each.created), lastSeenCell(each.lastUsedAt.value_or(QString()))};
    });
}

QString grantedPermissionText(const QString &permission)
{
    return permission == "View"_L1    ? AccessTexts::tr("View", "permission")
           : permission == "Edit"_L1  ? AccessTexts::tr("Edit", "permission")
           : permission == "Admin"_L1 ? AccessTexts::tr("Admin", "permission")
                                      : permission;
}

std::vector<Column> reasonColumns()
{
    return {{u"permission"_s, AccessTexts::tr("Permission")},
            {u"to"_s, AccessTexts::tr("Granted to")},
            {u"on"_s, AccessTexts::tr("Granted on")}};
}

std::vector<Row> reasonRows(const std::vector<AccessReason> &reasons)
{
    std::vector<Row> rows;
    for (const AccessReason &reason : reasons) {
        const QString grantee = !reason.team.isEmpty()  ? AccessTexts::tr("The team %1").arg(reason.team)
                                : reason.role.isEmpty() ? AccessTexts::tr("This account")
                                : reason.isDefault      ? AccessTexts::tr("The role %1, by default").arg(roleText(reason.role))
                                                        : AccessTexts::tr("The role %1").arg(roleText(reason.role));
        const QString container =
            reason.folderUid.isEmpty() ? AccessTexts::tr("This item") : AccessTexts::tr("The folder %1").arg(reason.folderTitle);
        const int position = static_cast<int>(rows.size());
        rows.push_back({QString::number(position), {{grantedPermissionText(reason.permission), position}, {grantee}, {container}}});
    }
    return rows;
}

} // namespace mdash::console
