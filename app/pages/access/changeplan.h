#pragma once

#include "api/administration.h"
#include "pages/access/accesschange.h"

#include <map>

namespace mdash::console {

/// Applies the changes of one page in sequence and records a result for each. Changes from an action start immediately or after
/// confirmation. Changes passed to collect() stay pending until apply().
class ChangePlan final : public QObject
{
    Q_OBJECT

public:
    struct Counts
    {
        int planned = 0, requested = 0, underWay = 0, done = 0, failed = 0, cancelled = 0, undoable = 0;
    };

    struct Confirmation
    {
        QString title, impact, actionText;
        QString name; // name of the only object to destroy, or their count; empty if there is none
        friend bool operator==(const Confirmation &, const Confirmation &) = default;
    };

    ChangePlan(ClusterClient &client, Jobs &jobs, QObject *parent = nullptr);
    /// Cancels the changes in progress.
    ~ChangePlan() override;

    /// Stages @p changes as pending. A later change replaces an earlier one with the same key.
    void collect(const AccessChanges &changes);
    /// Applies @p changes and leaves pending changes alone. Asks for confirmation first if any change is destructive or affects
    /// the user's own account, or if there are several, except for a few urgent ones.
    void setResult(const AccessChanges &changes);
    /// Records the result of a change that a form applied.
    void keep(AccessChange change, const StepsOutcome &outcome);
    void apply() { queue(Stage::Planned); }
    void confirm() { queue(Stage::AwaitingConfirmation); }
    void retry() { queue(Stage::Failed); }
    void undo();
    /// Starts no further changes, but completes a partly applied one. Changes that were staged become pending again.
    void cancel();
    void decline() { drop({Stage::AwaitingConfirmation}); }
    void discard() { drop({Stage::Planned}); }
    void dismiss() { drop({Stage::Done, Stage::Failed, Stage::Cancelled}); }
    void remove(const QStringList &keys);

    /// The changes that are pending or have failed.
    [[nodiscard]] KeyedModel &rows() { return m_rows; }
    [[nodiscard]] Counts counts() const;
    /// Returns nullopt if no change awaits confirmation, or while their impact is still being fetched.
    [[nodiscard]] std::optional<Confirmation> prompt() const;
    /// The most recently started one.
    [[nodiscard]] AccessChange lastChange() const;
    /// Titles of the applied changes that the server has warned about. Each ends with its warning.
    [[nodiscard]] QStringList warnings() const;

Q_SIGNALS:
    void changed();
    /// Emitted when no change is queued or running any more.
    void ended();

private:
    enum class Stage { Planned, AwaitingConfirmation, Queued, Running, Done, Failed, Cancelled };
    struct Entry
    {
        AccessChange change;
        Stage stage = Stage::Planned;
        QString failure = {};
        bool wasPending = false;
    };

    void add(const AccessChanges &changes, Stage stage);
    [[nodiscard]] bool isShown() const;
    [[nodiscard]] bool isOwn(const AccessChange &change) const;
    void drop(std::initializer_list<Stage> stages);
    void queue(Stage from);
    void start();
    void stop(const QString &failure = {});
    void runNext();
    void onOutcome(int number, const StepsOutcome &outcome);
    void end();
    void examineNext();
    static void takeDependants(Entry &entry, const Result<DependantsReport> &report);
    void publish();
    void schedulePublish();

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_rows;
    std::map<int, Entry> m_entries; // keyed by sequence number
    int m_last = 0;
    Jobs::Number m_job = 0; // non-zero while changes are in progress
    std::shared_ptr<ChangeTicket> m_ticket; // ticket of the running change
    int m_total = 0, m_applied = 0; // change counts of m_job
    QStringList m_failures; // failures of m_job
    AccessChanges m_toConfirm; // refused during m_job for lack of a confirmation
    bool m_isExamining = false;
    QTimer m_publishing;
};

} // namespace mdash::console
