#pragma once

#include "base/error.h"

#include <QStringView>

#include <memory>
#include <optional>
#include <vector>

namespace mdash {

/// Places where tests make this process fail; docs/testing.md lists them and what MD_FAILPOINT says.
enum class FailPoint {
    MigrationStatement, // a statement of a migration ran; its record is not written or not committed
    SessionRotated, // a session's token is replaced in the database; the answer with the new one is not sent
    DashboardSaved, // a save is committed; its answer is not sent
    Heartbeat, // the node's row is read and about to be written
    // In the order of an alert's message:
    NotifyBeforeDecideCommit, // what a flush decided is written and not committed
    NotifyDecided, // it is committed
    NotifyClaimed, // a node has a message and has not begun to send it
    NotifyConnected, // the head of the request left; the database does not know that the body will
    NotifyArmed, // it knows; no byte of the body left
    NotifyHalfBody, // half of the body left
    NotifyBodySent, // all of it
    NotifyAnswered, // the receiver took it; that is noted on disk and not in the database
    NotifyStored, // and in the database
    // In the order of a move to another database:
    MoveCopied, // all tables are copied once; people go on writing
    MoveFenced, // the old database is locked and the new one complete; the old one does not know that it is left
    MoveLeft, // it knows; the new one does not
    OAuthRefreshClaimed, // the node has claimed a token refresh, but has not called the provider
    OAuthRefreshReceived, // the provider has returned new tokens, which are not stored yet
    WatchReading, // a watch of the resource API is about to read changes
    // Inside the boundary of each kind of work:
    WorkRequest,
    WorkDashboard,
    WorkPanel,
    WorkQuery,
    WorkParse,
    WorkImage,
    WorkReport,
    WorkRule,
    WorkState,
    WorkGroup,
    WorkTemplate,
    WorkNotification,
    WorkJob,
};

/// What a text such as `dashboard.saved:exit@3` makes fail. Thread-safe once made.
class FailPoints
{
public:
    /// Fails with InvalidInput that names the part and what was expected.
    [[nodiscard]] static Result<FailPoints> parse(QStringView text);
    [[nodiscard]] static QStringList names();

    /// Does what the text says for this time that @p point is reached. May not return, or return late. Fails with
    /// Unavailable if that is what the text says. @p item is "object/part", for a text such as `work.panel/object:throw`.
    Result<void> reach(FailPoint point, std::string_view item = {}) const;

private:
    struct Rule;
    explicit FailPoints(std::vector<std::shared_ptr<Rule>> rules) : m_rules(std::move(rules)) {}
    static Result<std::shared_ptr<Rule>> parseRule(QStringView text);

    std::vector<std::shared_ptr<Rule>> m_rules;
};

/// Whether the environment variable MD_FAILPOINT had a text when this process started.
extern const bool failPointsAreOn;
/// FailPoints::reach() of the text of MD_FAILPOINT; success if failPointProblem() is something.
[[nodiscard]] Result<void> reachFailPoint(FailPoint point, std::string_view item = {});
/// What is wrong with that text; nothing if it is fine or not set.
[[nodiscard]] std::optional<QString> failPointProblem();

/// Call where a test may want this process to fail. Costs one look at a constant while MD_FAILPOINT is not set.
[[nodiscard]] inline Result<void> failPoint(FailPoint point)
{
    return failPointsAreOn ? reachFailPoint(point) : Result<void>();
}

} // namespace mdash
