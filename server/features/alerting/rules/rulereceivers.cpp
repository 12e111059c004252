#include "features/alerting/rules/rulereceivers.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/routing/alertchange.h"
#include "features/alerting/routing/clusterreceiverstore.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/routing/policytrees.h"
#include "features/alerting/routing/renaming.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/alerting/rules/ruleversionsstore.h"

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
    explicit DefinedNames(const NotificationDocument &document) : trees(treeNamesIn(document.policies))
    {
        for (const StoredContactPoint &each : document.contactPoints)
            points.insert(each.name);
        for (const MuteTiming &each : document.muteTimings)
            muteTimings.insert(each.name);
    }
    QSet<QString> points, muteTimings;
    QStringList trees;
};

std::optional<UserText> validateOwnRoute(const NotificationPolicy &route, const DefinedNames &defined)
{
    if (!defined.points.contains(route.receiver) && route.receiver != emptyContactPoint)
        return withLabel(u"receiver"_s, userText("routing.contactPointNotFound", u"there is no contact point \"%1\""_s, route.receiver));
    for (const auto &[name, muteTimings] : {std::pair(u"mute"_s, &route.muteTimings), std::pair(u"active"_s, &route.activeTimings)}) {
        for (const std::string &muteTiming : *muteTimings) {
            if (!defined.muteTimings.contains(fromUtf8(muteTiming)))
                return withLabel(u"%1_time_intervals"_s.arg(name),
                                 userText("provisioning.muteTimingNotFound", u"there is no mute timing \"%1\""_s, muteTiming));
        }
    }
    return std::nullopt;
}

/// Maps each name that a configuration change removes to the new name, or to an empty one if the object is deleted. A contact point is
/// identified by its integrations, and a mute timing by `renamedFrom` or its intervals.
struct NameSuccessors
{
    NameSuccessors(const NotificationDocument &before, const NotificationDocument &after)
    {
        const DefinedNames previous(before), present(after);
        std::ranges::copy_if(previous.trees, std::back_inserter(deletedTrees),
                             [&](const QString &name) { return !present.trees.contains(name); });
        QHash<QString, QString> pointOfIntegration;
        for (const StoredContactPoint &point : after.contactPoints) {
            for (const StoredIntegration &each : point.integrations)
                pointOfIntegration.insert(each.uid, point.name);
        }
        const QMap<QString, QString> newNames = newContactPointNames(before, pointOfIntegration);
        for (const QString &name : previous.points) {
            if (!present.points.contains(name))
                points.insert(name, newNames.value(name));
            else if (newNames.contains(name) && !pointOfIntegration.key(name).isEmpty())
                reusedPoints.insert(name, newNames.value(name));
        }
        std::map<std::string, QString> newMuteTimings;
        for (const MuteTiming &each : after.muteTimings) {
            if (!previous.muteTimings.contains(each.name))
                newMuteTimings.emplace(each.intervals, each.name);
        }
        for (const MuteTiming &each : before.muteTimings) {
            const auto renamed = std::ranges::find(after.muteTimings, each.name, &MuteTiming::renamedFrom);
            if (!present.muteTimings.contains(each.name))
                muteTimings.insert(each.name, renamed != after.muteTimings.end() ? renamed->name : newMuteTimings[each.intervals]);
        }
    }

    /// Returns whether @p route changed. Fails with Conflict that names the deleted object that the route uses.
    Result<bool> rename(NotificationPolicy &route, bool isFromFile) const
    {
        const QString receiver =
            points.value(route.receiver, isFromFile ? route.receiver : reusedPoints.value(route.receiver, route.receiver));
        bool isChanged = receiver != route.receiver;
        if (isChanged && receiver.isEmpty())
            return fail(ErrorCode::Conflict, userText("routing.namedContactPoint", u"contact point \"%1\""_s, route.receiver),
                        u"alerting.contactPointInUse"_s);
        route.receiver = receiver;
        for (std::vector<std::string> *list : {&route.muteTimings, &route.activeTimings}) {
            for (std::string &muteTiming : *list) {
                const QString name = fromUtf8(muteTiming);
                if (!muteTimings.contains(name))
                    continue;
                if (muteTimings[name].isEmpty())
                    return fail(ErrorCode::Conflict, userText("routing.namedMuteTiming", u"mute timing \"%1\""_s, name),
                                u"alerting.muteTimingInUse"_s);
                muteTiming = muteTimings[name].toStdString();
                isChanged = true;
            }
        }
        return isChanged;
    }

    /// The same for all routes of @p rule, of which `notification_settings` is the last.
    Result<bool> rename(AlertRule &rule) const
    {
        if (const auto tree = rule.labels.find(namedTreeLabel); tree != rule.labels.end() && deletedTrees.contains(fromUtf8(tree->second)))
            return fail(ErrorCode::Conflict, userText("routing.namedTree", u"policy tree \"%1\""_s, tree->second),
                        u"alerting.policyTreeInUse"_s);
        bool isChanged = false;
        QByteArrayList texts;
        for (NotificationPolicy &route : routesNamedBy(rule)) {
            auto renamed = TRY(rename(route, rule.provenance == provenanceOf(ChangedBy::File)));
            isChanged = isChanged || renamed;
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

    QMap<QString, QString> points, muteTimings;
    QMap<QString, QString> reusedPoints; // another contact point has the old name now, and a file that uses it means that one
    QStringList deletedTrees;
};

/// A choice in a file names its contact point itself, and can change together with it.
Result<void> followClusterReceiver(Database &database, OrgId orgId, const NameSuccessors &successors)
{
    ClusterReceiverStore store(database);
    const auto chosen = TRY(store.find());
    if (!chosen || chosen->orgId != orgId || chosen->isProvisioned())
        return {};
    NotificationPolicy route{.receiver = chosen->name};
    const auto isRenamed = successors.rename(route, false);
    if (isRenamed)
        return *isRenamed ? store.rename(orgId, route.receiver) : Result<void>();
    return fail(ErrorCode::Conflict,
                userText("routing.usedByCluster",
                         u"%1 is notified of the cluster's own problems: a server administrator must choose another first"_s,
                         isRenamed.error().detail),
                isRenamed.error().messageId);
}

} // namespace

UserText brokenReferenceOf(const AlertRule &rule, const NotificationDocument &document)
{
    const DefinedNames defined(document);
    if (const QString tree = chosenTreeOf(rule); !tree.isEmpty() && !defined.trees.contains(tree))
        return withLabel(u"policy"_s, userText("routing.treeNotFound", u"there is no policy tree \"%1\""_s, tree));
    for (const NotificationPolicy &route : routesNamedBy(rule)) {
        if (const auto problem = validateOwnRoute(route, defined))
            return *problem;
    }
    return {};
}

QStringList ownReceiversOf(const AlertRule &rule)
{
    QStringList receivers;
    for (const NotificationPolicy &route : routesNamedBy(rule))
        receivers.append(route.receiver);
    return receivers;
}

QStringList ownMuteTimingsOf(const AlertRule &rule)
{
    QStringList names;
    for (const NotificationPolicy &route : routesNamedBy(rule)) {
        std::ranges::transform(route.muteTimings, std::back_inserter(names), fromUtf8);
        std::ranges::transform(route.activeTimings, std::back_inserter(names), fromUtf8);
    }
    return names;
}

bool isRecordingRule(const AlertRule &rule)
{
    return rawMember(rule.otherSettings, "record").starts_with('{');
}

Result<void> RuleReceivers::check(OrgId orgId, const std::vector<AlertRule> &rules)
{
    if (std::ranges::all_of(rules, [](const AlertRule &rule) { return routesNamedBy(rule).empty() && chosenTreeOf(rule).isEmpty(); }))
        return {};
    const auto document = TRY(m_configs.document(orgId));
    for (const AlertRule &rule : rules) {
        const UserText problem = brokenReferenceOf(rule, document);
        if (!problem.isEmpty() && rule.provenance != provenanceOf(ChangedBy::File))
            return fail(ErrorCode::InvalidInput, userText("rules.invalidNotificationSettings",
                                                          u"invalid alert rule: \"%1\": notification_settings.%2"_s, rule.title, problem));
        if (!problem.isEmpty()) // its group must not fail; a cluster warning names it
            qWarning().noquote() << u"alert rule \"%1\": notification_settings.%2"_s.arg(rule.title, problem);
        for (const NotificationPolicy &route : routesNamedBy(rule))
            TRY(checkGroupIntervals(route, u"alert rule \"%1\": notification_settings."_s.arg(rule.title)));
    }
    return {};
}

/// The error names only rules that the caller may see.
Result<void> RuleReceivers::rejectRemoval(const Principal &caller, const Error &what, std::vector<AlertRule> users)
{
    constexpr qsizetype maxNamed = 5;
    const auto count = std::ssize(users);
    const std::vector<AlertRule> seen = TRY(m_folders.visible(caller, std::move(users)));
    QStringList titles;
    for (const AlertRule &rule : seen)
        titles.append(u"\"%1\""_s.arg(rule.title));
    titles = titles.mid(0, maxNamed);
    if (titles.size() < count)
        titles.append(userText("common.moreNotShown", u"%1 more"_s, count - titles.size()));
    return fail(what.code,
                userText("rules.usedByRules", u"%1 is used by alert rules (%2): change them first"_s, what.detail, titles.join(u", "_s)),
                what.messageId);
}

Result<void> RuleReceivers::follow(const Principal &caller, const NotificationDocument &before, const NotificationDocument &after)
{
    TRY(ClusterReceiverStore(m_database).checkEdit(caller, before, after));
    const NameSuccessors successors(before, after);
    if (successors.points.isEmpty() && successors.reusedPoints.isEmpty() && successors.muteTimings.isEmpty() &&
        successors.deletedTrees.isEmpty())
        return {};
    TRY(followClusterReceiver(m_database, caller.orgId, successors));
    const auto change = TRY(incrementAlertChange(m_database, AlertChange::Rules));
    auto rules = TRY(m_rules.list(caller.orgId, {.mayHaveOwnRoutes = true}));
    Error loss;
    std::vector<AlertRule> users, changed;
    for (AlertRule &rule : rules) {
        const auto renamed = successors.rename(rule);
        if (!renamed && (users.empty() || renamed.error() == loss)) {
            loss = renamed.error();
            users.push_back(rule);
        } else if (renamed.value_or(false)) {
            changed.push_back(std::move(rule));
        }
    }
    if (!users.empty())
        return rejectRemoval(caller, loss, std::move(users));
    TRY(m_rules.updateEach(changed, change, caller.login));
    RuleVersionsStore versions(m_database);
    auto deleted = TRY(versions.trash(caller.orgId, {}));
    for (PastRule &each : deleted) { // they block no removal, because a restore can choose another contact point
        if (successors.rename(each.rule).value_or(false))
            TRY(versions.redefineInTrash(each.rule));
    }
    return {};
}

} // namespace mdash
