#pragma once

#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/delivery/flushwriter.h"
#include "features/alerting/outbox/duegroups.h"

namespace mdash {

class MissedAlertsStore;

/// Flushes a batch of groups in one transaction: reads their rows, calls decide(), and writes the notifications and the notification log.
/// Use from one thread.
class GroupFlusher
{
public:
    static constexpr std::size_t batchSize = 128;

    GroupFlusher(Database &database, FlushNode node) : m_database(database), m_node(std::move(node)) {}

    [[nodiscard]] Result<DueGroups> findDue();
    /// Skips groups that another node has flushed or is flushing.
    Result<FlushedGroups> flushAll(std::span<const std::string> groupIds);
    /// Returns nullopt if the group was skipped.
    Result<std::optional<FlushedGroups>> flush(const std::string &groupId);
    /// Call after the flush of a single group failed with @p error. See FlushWriter::addFailure().
    Result<FlushedGroups> postpone(const std::string &groupId, const Error &error);

private:
    /// What the groups of an organisation share in one batch.
    struct Organisation
    {
        Result<NotificationConfigPtr> config;
        std::shared_ptr<SilenceIndex> silences;
    };
    struct Inhibiting
    {
        NotificationConfigPtr config;
        std::vector<Labels> sources;
        std::optional<Inhibitors> index; // refers to the other two
    };
    Result<std::vector<LockedGroup>> lock(std::span<const std::string> groupIds);
    Result<void> readRows(std::vector<LockedGroup> &groups);
    Result<Organisation> readOrganisation(const LockedGroup &group);
    Result<const Inhibitors *> readInhibitors(const LockedGroup &group, const NotificationConfigPtr &config);
    Result<bool> awaitsNewName(const LockedGroup &group, const NotificationConfig &config);
    Result<void> decideGroup(LockedGroup &group, const Organisation &organisation, MissedAlertsStore &missed, FlushWriter &writer);
    Result<FlushedGroups> flushLocked(std::vector<LockedGroup> groups);

    Database &m_database;
    const FlushNode m_node;
    SilencesStore m_silences{m_database};
    /// Firing alerts that may inhibit others, by organisation and configuration version. Read once per findDue().
    std::map<std::pair<OrgId, qint64>, Inhibiting> m_inhibiting;
};

/// The route with that uid; null if the tree has none.
[[nodiscard]] const NotificationRoute *findRoute(const NotificationRoute &root, std::string_view uid);

} // namespace mdash
