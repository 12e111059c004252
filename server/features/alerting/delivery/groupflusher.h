#pragma once

#include "features/alerting/outbox/claimedmessage.h"
#include "features/alerting/outbox/toldstore.h"
#include "platform/storage/database.h"

#include <functional>

namespace mdash {

struct MessageSubject;

/// What a flush needs to know of its node and cluster. Functions are called on the flushing thread.
struct FlushNode
{
    QString owner; // "node id/incarnation"
    QString clusterId;
    std::string rootUrl; // ends in '/'
    /// Policies and contact points of an organisation in this version or a newer one.
    std::function<Result<NotificationConfigPtr>(OrgId, qint64 version)> configOf;
    /// A sentence if nobody can send by such an integration as it is; else empty.
    std::function<QString(const Integration &)> whyUnsendable;
    /// Whether this node would send a message of the integration at once.
    std::function<bool(const Integration &)> hasRoom;
    std::function<std::string(const AlertInstance &)> imageUrlOf{};
};

/// What a flush has written.
struct FlushedGroup
{
    std::vector<ClaimedMessage> messages; // that this node is to send now
    int decided = 0, superseded = 0, unsendable = 0;
};

/// Decides what is told of a group, in one transaction: reads the rows, asks decide(), writes messages and what integrations know.
/// One thread.
class GroupFlusher
{
public:
    static constexpr int mostDue = 50;

    GroupFlusher(Database &database, FlushNode node) : m_database(database), m_node(std::move(node)) {}

    struct DueGroups
    {
        struct Group
        {
            std::string id;
            qint64 lateBy = 0; // ms
        };
        qint64 now = 0; // by the database's clock
        std::vector<Group> groups; // at most mostDue; the latest first
    };
    /// Those that have been due for @p patience.
    [[nodiscard]] Result<DueGroups> findDue(Millis patience = Millis(0));
    /// Nullopt if another node has done it, or does it now.
    Result<std::optional<FlushedGroup>> flush(const std::string &groupId);
    /// After a flush that failed with @p error: the group shows it and is due again after the returned pause, which doubles from 5 s to
    /// 5 min with each failure in a row.
    Result<Millis> postpone(const std::string &groupId, const Error &error);

private:
    struct Group // its locked row
    {
        std::string id;
        OrgId orgId;
        std::string routeUid;
        Labels labels;
        qint64 gridFrom = 0, now = 0, configVersion = 0, slotAt = 0;
        std::string ownRoute;
    };
    struct Member
    {
        QString ruleUid;
        std::string labelsHash;
    };
    struct Members
    {
        std::vector<AlertInstance> instances;
        std::vector<Member> orphans; // without an instance
    };
    Result<std::optional<Group>> lock(const std::string &groupId);
    Result<Members> readMembers(const Group &group);
    Result<std::vector<Labels>> readFiring(const Group &group, const NotificationConfig &config);
    Result<FlushedGroup> decideAndWrite(const Group &group);
    Result<FlushedGroup> write(const Group &group, const FlushQuestion &question, const FlushAnswer &answer,
                               const std::vector<Member> &orphans);
    /// False if the last message was taken meanwhile by somebody who sends it.
    Result<bool> supersede(const ToldIntegration &told);
    Result<MessageSubject> subjectOf(const Group &group, const FlushQuestion &question, const IntegrationFlush &flush);
    Result<std::string> insert(const Group &group, const FlushQuestion &question, const IntegrationFlush &flush, qint64 seq,
                               FlushedGroup &flushed);
    Result<void> nameRules(const ClaimedMessage &message, const FlushQuestion &question, const MessageContent &content);
    Result<void> endMessagesOf(const QStringList &integrations, const std::vector<ToldIntegration> &told);
    Result<void> removeMembers(const Group &group, const std::vector<Member> &members);

    Database &m_database;
    ToldStore m_told{m_database};
    const FlushNode m_node;
    /// Labels of what fires and may inhibit, by organisation and version of its policies. Read once for the groups of a findDue().
    std::map<std::pair<OrgId, qint64>, std::vector<Labels>> m_inhibiting;
};

/// The same decision has the same key on each node, also after the database lost commits; another content has another key.
[[nodiscard]] std::string messageKey(const QString &clusterId, const QString &integrationUid, const std::string &groupId, qint64 seq,
                                     const std::vector<AlertInstance> &instances, const MessageContent &content);

/// The route with that uid; null if the tree has none.
[[nodiscard]] const NotificationRoute *findRoute(const NotificationRoute &root, std::string_view uid);

} // namespace mdash
