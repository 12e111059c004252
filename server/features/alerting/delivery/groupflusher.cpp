#include "features/alerting/delivery/groupflusher.h"

#include "base/failpoint.h"
#include "features/alerting/alerts/firingalertsstore.h"
#include "features/alerting/alerts/silenceindex.h"
#include "features/alerting/evaluation/alertstateupdate.h"
#include "features/alerting/outbox/missedalertsstore.h"
#include "features/alerting/outbox/queuesql.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/states/alertstatesstore.h"
#include "features/alerting/states/transitionsql.h"
#include "platform/storage/batchwrite.h"
#include "platform/work/work.h"

#include <QDeadlineTimer>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

// A batch ends after the group that reaches one of these limits.
constexpr qint64 maxBatchMembers = 2'000;
constexpr Millis maxBatchTime{500};

SqlValues idsWithEndedAlerts(const std::vector<LockedGroup> &groups)
{
    SqlValues ids;
    for (const LockedGroup &group : groups) {
        if (!std::ranges::all_of(group.instances, &AlertInstance::isFiring))
            ids.push_back(SqlValue::text(group.id));
    }
    return ids;
}

/// An alert that is pending again before its end is notified has lost the reason for that end, which would then read as a recovery.
Result<void> restoreEndReasons(Database &database, LockedGroup &group)
{
    // `+ 0` avoids the index on tick, which covers the history of all rules.
    static const QString sql = u"SELECT reason FROM alert_transition t WHERE org_id = ? AND rule_uid = ? AND labels_hash = ? AND %1"
                               " ORDER BY tick + 0 DESC LIMIT 1"_s.arg(changesFiringSql);
    for (AlertInstance &instance : group.instances) {
        if (instance.state != AlertState::Pending)
            continue;
        const SqlValues key{group.orgId, instance.ruleUid, SqlValue::text(instance.labelsHash)};
        const auto reason = TRY(database.selectOne(sql, key, [](const Row &row) { return row.utf8(0); }));
        if (reason == "Paused" || reason == "Updated" || reason == "RuleDeleted")
            instance.annotations[stateReasonAnnotation] = *reason;
    }
    return {};
}

} // namespace

const NotificationRoute *findRoute(const NotificationRoute &root, std::string_view uid)
{
    if (root.uid == uid)
        return &root;
    for (const NotificationRoute &route : root.routes) {
        if (const NotificationRoute *found = findRoute(route, uid))
            return found;
    }
    return nullptr;
}

Result<DueGroups> GroupFlusher::findDue()
{
    m_inhibiting.clear();
    return findDueGroups(m_database, m_node.isOnlyForPanels);
}

/// Returns the groups in the given order.
Result<std::vector<LockedGroup>> GroupFlusher::lock(std::span<const std::string> groupIds)
{
    static constexpr Columns columns(
        {"group_id",
         "org_id",
         "route_uid",
         "own_route",
         "group_labels",
         "receiver",
         "grid_from",
         "waits_until",
         "next_flush_at",
         "flushes",
         "last_why",
         {"flush_at", "CASE WHEN %1 THEN 0 ELSE slot_at END"},
         {"now", "DBNOW"},
         {"members", "(SELECT COUNT(*) FROM alert_group_member m WHERE m.group_id = alert_group.group_id)"},
         {"config_version", "(SELECT MAX(version) FROM alert_config WHERE alert_config.org_id = alert_group.org_id)"}});
    static const QString sql =
        columns.select(u"FROM alert_group WHERE %2 AND group_id IN %3 {forupdate} {skiplocked}"_s)
            .arg(hasFinishedWaitingSql(), queuesql::withoutIndex(u"next_flush_at <= DBNOW OR "_s + hasFinishedWaitingSql()));
    SqlValues ids;
    std::ranges::transform(groupIds, std::back_inserter(ids), &SqlValue::text);
    std::map<std::string, LockedGroup> locked;
    TRY(selectByKeys(m_database, sql, {}, ids, [&](const Row &row) {
        const std::string id = row.utf8(columns["group_id"]);
        locked[id] = {.id = id,
                      .orgId = row.id<OrgId>(columns["org_id"]),
                      .routeUid = row.utf8(columns["route_uid"]),
                      .ownRoute = row.utf8(columns["own_route"]),
                      .labels = readLabels(row.utf8(columns["group_labels"])),
                      .receiver = row.text(columns["receiver"]),
                      .scheduleOrigin = fromEpochMillis(row.integer(columns["grid_from"])),
                      .now = fromEpochMillis(row.integer(columns["now"])),
                      .flushAt = fromEpochMillis(row.integer(columns["flush_at"])),
                      .waitsUntil = fromEpochMillis(row.integer(columns["waits_until"])),
                      .dueAt = fromEpochMillis(row.integer(columns["next_flush_at"])),
                      .configVersion = row.integer(columns["config_version"]),
                      .flushes = row.integer(columns["flushes"]),
                      .memberCount = row.integer(columns["members"]),
                      .lastReason = row.utf8(columns["last_why"])};
    }));
    std::vector<LockedGroup> groups;
    for (const std::string &id : groupIds) {
        if (auto found = locked.extract(id))
            groups.push_back(std::move(found.mapped()));
    }
    return groups;
}

Result<void> GroupFlusher::readRows(std::vector<LockedGroup> &groups)
{
    const SqlValues ids = idsOfGroups(groups);
    auto logEntries = TRY(NotificationLogStore(m_database).ofGroups(ids));
    std::map<std::string, LockedGroup *> byId;
    for (LockedGroup &group : groups) {
        group.logEntries = std::move(logEntries[group.id]);
        byId[group.id] = &group;
    }
    return selectByKeys(
        m_database,
        u"SELECT m.group_id, m.rule_uid, m.labels_hash, i.labels_hash, m.missed_stored_at, %1 FROM alert_group_member m"
        " LEFT JOIN alert_instance i ON i.org_id = m.org_id AND i.rule_uid = m.rule_uid AND i.labels_hash = m.labels_hash WHERE m.group_id IN %2"
        " ORDER BY i.starts_at, m.rule_uid, m.labels_hash"_s.arg(instanceColumns(u"i"_s)),
        {}, ids, [&](const Row &row) {
            constexpr int firstOfInstance = 5;
            LockedGroup &group = *byId.at(row.utf8(0));
            if (row.isNull(3))
                group.orphans.push_back({row.text(1), row.utf8(2)});
            else
                group.instances.push_back(readInstance(row, firstOfInstance));
            if (!row.isNull(3) && row.integer(4) < 0)
                group.departed[instanceHashOf(group.instances.back())] = static_cast<Departure>(row.integer(4));
        });
}

Result<GroupFlusher::Organisation> GroupFlusher::readOrganisation(const LockedGroup &group)
{
    auto config = m_node.configOf(group.orgId, group.configVersion);
    if (!config && config.error().code == ErrorCode::Unavailable)
        return tl::unexpected(config.error());
    auto silences = TRY(m_silences.current(group.orgId, group.now));
    return Organisation{std::move(config), std::move(silences)};
}

Result<const Inhibitors *> GroupFlusher::readInhibitors(const LockedGroup &group, const NotificationConfigPtr &config)
{
    if (std::ranges::none_of(group.instances, [&](const AlertInstance &each) { return mayBeInhibited(*config, each); }))
        return nullptr;
    Inhibiting &known = m_inhibiting[{group.orgId, config->version}];
    if (known.index)
        return &*known.index;
    auto instances = TRY(FiringAlertsStore(m_database).inhibiting(group.orgId, *config));
    std::vector<Labels> sources;
    for (AlertInstance &each : instances)
        sources.push_back(std::move(each.labels));
    known.config = config;
    known.sources = std::move(sources);
    return &known.index.emplace(config->inhibitRules, known.sources);
}

/// Whether the group's own route names a contact point that is gone, and a rule of its alerts has been saved since it was last evaluated.
/// That is a rename, after which the rule's owner moves the alerts. Until then, the root policy must not get them.
Result<bool> GroupFlusher::awaitsNewName(const LockedGroup &group, const NotificationConfig &config)
{
    const auto route = JsonDocument::parse(group.ownRoute);
    if (!route || config.find(route->root()["receiver"].text()))
        return false;
    const auto changed = TRY(m_database.selectOne(
        u"SELECT 1 FROM alert_group_member m JOIN alert_rule r ON r.org_id = m.org_id AND r.uid = m.rule_uid"
        " JOIN alert_rule_state s ON s.org_id = m.org_id AND s.rule_uid = m.rule_uid WHERE m.group_id = ? AND r.version > s.rule_version"_s,
        {SqlValue::text(group.id)}, [](const Row &) { return true; }));
    return changed.has_value();
}

Result<void> GroupFlusher::decideGroup(LockedGroup &group, const Organisation &organisation, MissedAlertsStore &missed, FlushWriter &writer)
{
    if (!organisation.config) {
        writer.addFailure(group, organisation.config.error());
        return {};
    }
    const NotificationConfig &config = **organisation.config;
    const bool isRenamed = TRY(group.ownRoute.empty() ? Result<bool>(false) : awaitsNewName(group, config));
    const auto own = group.ownRoute.empty() || isRenamed ? std::nullopt : ownRouteOf(config, group.ownRoute);
    const NotificationRoute *route = own ? &*own : findRoute(config.root, group.routeUid);
    const NotificationRoute removed{.uid = group.routeUid, .groupInterval = std::min<Millis>(config.root.groupInterval, 30s)};
    // The owner of a rule moves its active alerts. The others are still owed to the integrations that hold them.
    const auto hasLeft = [&](const AlertInstance &each) { return !each.isFiring() || group.departed.contains(instanceHashOf(each)); };
    const auto isPending = [](const NotificationLogEntry &each) {
        return each.isInFlight() || (each.last && each.last->state == NotificationState::Queued);
    };
    const bool hasWork = !group.instances.empty() || std::ranges::any_of(group.logEntries, isPending);
    if (!route && hasWork && std::ranges::all_of(group.instances, hasLeft))
        route = &removed;
    if (!route) {
        writer.addWithoutRoute(group);
        return {};
    }
    TRY(restoreEndReasons(m_database, group));
    const Inhibitors *inhibitors = TRY(readInhibitors(group, *organisation.config));
    FlushInput input{.config = config,
                     .route = *route,
                     .instances = std::move(group.instances),
                     .logEntries = std::move(group.logEntries),
                     .inhibitors = inhibitors,
                     .scheduleOrigin = group.scheduleOrigin,
                     .now = group.now,
                     .flushAt = group.flushAt,
                     .departed = std::move(group.departed),
                     .isIsolated = m_node.mode() == NotifyMode::Isolated,
                     .canSend = [this](const Integration &integration) { return m_node.unsendableReason(integration).isEmpty(); }};
    std::vector<Silence> silences;
    for (const Silence *each : organisation.silences->candidatesFor(input.instances))
        silences.push_back(*each);
    input.setSilences(silences);
    TRY(missed.addTo(input, group.id));
    return writer.add(group, input, decide(input));
}

Result<FlushedGroups> GroupFlusher::flushLocked(std::vector<LockedGroup> groups)
{
    std::vector<std::string> ids;
    std::ranges::transform(groups, std::back_inserter(ids), &LockedGroup::id);
    std::size_t fitting = 0;
    for (qint64 members = 0; fitting < groups.size() && members < maxBatchMembers; ++fitting)
        members += groups[fitting].memberCount;
    groups.resize(fitting);
    TRY(readRows(groups));
    MissedAlertsStore missed(m_database);
    TRY(missed.read(idsWithEndedAlerts(groups)));
    FlushWriter writer(m_database, m_node, groups);
    std::map<OrgId, Organisation> organisations;
    const QDeadlineTimer deadline(maxBatchTime);
    for (LockedGroup &group : groups) {
        if (!organisations.contains(group.orgId))
            organisations[group.orgId] = TRY(readOrganisation(group));
        TRY(contained(makeLabel({WorkKind::Group, group.orgId.value, group.id}), [&] {
            workFailPoint(FailPoint::WorkGroup);
            return decideGroup(group, organisations[group.orgId], missed, writer);
        }));
        if (deadline.hasExpired())
            break;
    }
    FlushedGroups flushed = TRY(writer.write());
    flushed.remaining.assign(ids.begin() + flushed.groups, ids.end());
    return flushed;
}

Result<FlushedGroups> GroupFlusher::flushAll(std::span<const std::string> groupIds)
{
    auto flushed = m_database.transact([&](Transaction &) -> Result<FlushedGroups> {
        auto groups = TRY(lock(groupIds));
        if (groups.empty())
            return FlushedGroups();
        auto done = TRY(flushLocked(std::move(groups)));
        TRY(failPoint(FailPoint::NotifyBeforeDecideCommit));
        return done;
    });
    if (flushed && !flushed->messages.empty())
        static_cast<void>(failPoint(FailPoint::NotifyDecided));
    return flushed;
}

Result<std::optional<FlushedGroups>> GroupFlusher::flush(const std::string &groupId)
{
    auto flushed = TRY(flushAll({&groupId, 1}));
    return flushed.groups == 0 ? std::nullopt : std::optional(std::move(flushed));
}

Result<FlushedGroups> GroupFlusher::postpone(const std::string &groupId, const Error &error)
{
    return m_database.transact([&](Transaction &) -> Result<FlushedGroups> {
        const auto groups = TRY(lock({&groupId, 1}));
        FlushWriter writer(m_database, m_node, groups);
        for (const LockedGroup &group : groups)
            writer.addFailure(group, error);
        return writer.write();
    });
}

} // namespace mdash
