#include "features/identity/users/usersjson.h"

#include "api/codec/describedjson.h"
#include "api/people.h"
#include "base/timeformat.h"
#include "features/identity/people/avatar.h"
#include "features/identity/people/lastseen.h"

namespace mdash {
namespace {

std::vector<UserReport> reportsOf(const std::vector<User> &users, TimePoint now)
{
    std::vector<UserReport> reports;
    reports.reserve(users.size());
    for (const User &user : users) {
        const LastSeen seen = lastSeenOf(user.lastSeenAt, now);
        reports.push_back({user.id.value, user.uid, user.name, user.login, user.email,
                           QString::fromStdString(avatarPath(user.email, user.login)), user.isAdmin, user.isDisabled, seen.at, seen.age,
                           authLabelsOf(user.external.methods)});
    }
    return reports;
}

QString profileTime(qint64 at)
{
    return QString::fromStdString(formatIsoTime(TimePoint(Millis(at))));
}

} // namespace

std::string profileJson(const User &user, const QStringList &unconfirmed)
{
    ProfileReport report{user.id.value, user.uid,         user.email,   user.name,      user.login,
                         user.theme,    user.orgId.value, user.isAdmin, user.isDisabled};
    report.isExternal = user.external.isExternal;
    report.isExternallySynced = user.external.syncsRoles;
    report.isGrafanaAdminExternallySynced = user.external.syncsServerAdmin;
    report.authLabels = authLabelsOf(user.external.methods);
    report.updatedAt = profileTime(user.updatedAt);
    report.createdAt = profileTime(user.createdAt);
    report.avatarUrl = QString::fromStdString(avatarPath(user.email, user.login));
    if (!unconfirmed.isEmpty())
        report.unconfirmed = unconfirmed;
    return jsonOf(report);
}

std::string userHitsJson(const std::vector<User> &users, TimePoint now)
{
    return jsonOf(reportsOf(users, now));
}

std::string userPageJson(const std::vector<User> &users, qint64 total, const Paging &paging, TimePoint now)
{
    return jsonOf(UserPage{total, reportsOf(users, now), paging.page, paging.perPage});
}

} // namespace mdash
