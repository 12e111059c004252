#include "features/alerting/rules/rulereceivers.h"

#include "base/utf8.h"
#include "features/alerting/routing/alertchange.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/rules/rulesettings.h"

#include <QDebug>
#include <QHash>
#include <QSet>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::vector<NotificationPolicy> routesNamedBy(const AlertRule &rule)
{
    return settingsOf(rule).value_or(RuleSettings()).routes.value_or(std::vector<NotificationPolicy>());
}

struct DefinedNames
{
    explicit DefinedNames(const NotificationDocument &document)
    {
        for (const StoredContactPoint &each : document.contactPoints)
            points.insert(each.name);
        for (const MuteTiming &each : document.muteTimings)
            timings.insert(each.name);
    }
    QSet<QString> points, timings;
};

std::optional<QString> problemWithOwnRoute(const NotificationPolicy &route, const DefinedNames &defined)
{
    if (!defined.points.contains(route.receiver))
        return u"receiver: there is no contact point \"%1\""_s.arg(route.receiver);
    for (const auto &[name, timings] : {std::pair(u"mute"_s, &route.muteTimings), std::pair(u"active"_s, &route.activeTimings)}) {
        for (const std::string &timing : *timings) {
            if (!defined.timings.contains(fromUtf8(timing)))
                return u"%1_time_intervals: there is no mute timing \"%2\""_s.arg(name, fromUtf8(timing));
        }
    }
    return std::nullopt;
}

/// For each name that a change of the configuration takes away, the new one; empty for what is deleted. A contact point is known by its
/// integrations, a timing by its times.
struct NameSuccessors
{
    NameSuccessors(const NotificationDocument &before, const NotificationDocument &after)
    {
        const DefinedNames former(before), present(after);
        QHash<QString, QString> pointOfIntegration;
        for (const StoredContactPoint &point : after.contactPoints) {
            for (const StoredIntegration &each : point.integrations)
                pointOfIntegration.insert(each.uid, point.name);
        }
        for (const StoredContactPoint &point : before.contactPoints) {
            if (present.points.contains(point.name))
                continue;
            QString &name = points[point.name];
            for (const StoredIntegration &each : point.integrations)
                name = pointOfIntegration.value(each.uid, name);
        }
        std::map<std::string, QString> newTimings;
        for (const MuteTiming &each : after.muteTimings) {
            if (!former.timings.contains(each.name))
                newTimings.emplace(each.intervals, each.name);
        }
        for (const MuteTiming &each : before.muteTimings) {
            if (!present.timings.contains(each.name))
                timings.insert(each.name, newTimings[each.intervals]);
        }
    }

    /// Answers whether @p route has changed. Fails with Conflict that names what it uses and is deleted.
    Result<bool> rename(NotificationPolicy &route) const
    {
        bool isChanged = points.contains(route.receiver);
        if (isChanged && points[route.receiver].isEmpty())
            return fail(ErrorCode::Conflict, u"contact point \"%1\""_s.arg(route.receiver), u"alerting.contactPointInUse"_s);
        route.receiver = points.value(route.receiver, route.receiver);
        for (std::vector<std::string> *list : {&route.muteTimings, &route.activeTimings}) {
            for (std::string &timing : *list) {
                const QString name = fromUtf8(timing);
                if (!timings.contains(name))
                    continue;
                if (timings[name].isEmpty())
                    return fail(ErrorCode::Conflict, u"mute timing \"%1\""_s.arg(name), u"alerting.muteTimingInUse"_s);
                timing = timings[name].toStdString();
                isChanged = true;
            }
        }
        return isChanged;
    }

    /// The same for all routes of @p rule, of which `notification_settings` is the last.
    Result<bool> rename(AlertRule &rule) const
    {
        bool isChanged = false;
        QByteArrayList texts;
        for (NotificationPolicy &route : routesNamedBy(rule)) {
            auto renamed = rename(route);
            if (!renamed)
                return renamed;
            isChanged = isChanged || *renamed;
            texts.append(QByteArray::fromStdString(policyText(route)));
        }
        if (!isChanged)
            return false;
        if (!rawMember(rule.otherSettings, "notification_settings").empty())
            rule.otherSettings = withMembersOfObject(rule.otherSettings, {{"notification_settings", texts.takeLast().toStdString()}});
        if (!texts.isEmpty())
            rule.otherSettings =
                withMembersOfObject(rule.otherSettings, {{"notification_routes", '[' + texts.join(',').toStdString() + ']'}});
        return true;
    }

    QMap<QString, QString> points, timings;
};

} // namespace

QStringList ownReceiversOf(const AlertRule &rule)
{
    QStringList receivers;
    for (const NotificationPolicy &route : routesNamedBy(rule))
        receivers.append(route.receiver);
    return receivers;
}

bool isRecordingRule(const AlertRule &rule)
{
    return rawMember(rule.otherSettings, "record").starts_with('{');
}

Result<void> RuleReceivers::check(OrgId orgId, const std::vector<AlertRule> &rules)
{
    if (std::ranges::all_of(rules, [](const AlertRule &rule) { return routesNamedBy(rule).empty(); }))
        return {};
    const auto document = m_configs.document(orgId);
    if (!document)
        return tl::unexpected(document.error());
    const DefinedNames defined(*document);
    for (const AlertRule &rule : rules) {
        for (const NotificationPolicy &route : routesNamedBy(rule)) {
            const auto problem = problemWithOwnRoute(route, defined);
            if (problem && rule.provenance == provenanceOf(ChangedBy::File)) // files that an older program started with still start it
                qWarning().noquote() << u"alert rule \"%1\": notification_settings.%2"_s.arg(rule.title, *problem);
            else if (problem)
                return fail(ErrorCode::InvalidInput, u"invalid alert rule: \"%1\": notification_settings.%2"_s.arg(rule.title, *problem));
            if (auto calm = checkGroupIntervals(route, u"alert rule \"%1\": notification_settings."_s.arg(rule.title)); !calm)
                return calm;
        }
    }
    return {};
}

/// Names only rules that the caller may see.
Result<void> RuleReceivers::refuseLoss(const Principal &caller, const Error &what, std::vector<AlertRule> users)
{
    constexpr qsizetype mostNamed = 5;
    const auto count = std::ssize(users);
    return m_folders.visible(caller, std::move(users)).and_then([&](const std::vector<AlertRule> &seen) -> Result<void> {
        QStringList titles;
        for (const AlertRule &rule : seen)
            titles.append(u"\"%1\""_s.arg(rule.title));
        titles = titles.mid(0, mostNamed);
        if (titles.size() < count)
            titles.append(u"%1 not named here"_s.arg(count - titles.size()));
        return fail(what.code, u"%1 is used by alert rules (%2): change them first"_s.arg(what.detail, titles.join(u", "_s)),
                    what.messageId);
    });
}

Result<void> RuleReceivers::follow(const Principal &caller, const NotificationDocument &before, const NotificationDocument &after)
{
    const NameSuccessors successors(before, after);
    if (successors.points.isEmpty() && successors.timings.isEmpty())
        return {};
    const auto change = raiseAlertChange(m_database, AlertChange::Rules);
    auto rules = change.and_then([&](qint64) { return m_rules.list(caller.orgId, {.mayHaveOwnRoutes = true}); });
    if (!rules)
        return tl::unexpected(rules.error());
    Error loss;
    std::vector<AlertRule> users;
    for (AlertRule &rule : *rules) {
        const auto renamed = successors.rename(rule);
        if (!renamed && (users.empty() || renamed.error() == loss)) {
            loss = renamed.error();
            users.push_back(rule);
        } else if (renamed.value_or(false)) {
            if (const auto done = m_rules.update(rule, *change, caller.login); !done)
                return tl::unexpected(done.error());
        }
    }
    return users.empty() ? Result<void>() : refuseLoss(caller, loss, std::move(users));
}

} // namespace mdash
