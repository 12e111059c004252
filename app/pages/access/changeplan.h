#pragma once

#include "pages/access/accesschange.h"

#include <map>

namespace mdash::console {

/// Changes that are collected, shown and then applied one after the other, each with a result of its own.
class ChangePlan final : public QObject
{
    Q_OBJECT

public:
    struct Counts
    {
        int planned = 0, underWay = 0, done = 0, failed = 0, undoable = 0;
        int unexamined = 0; // deletions of which it is not known yet what they concern
    };

    /// What apply() would destroy.
    struct Losses
    {
        QList<int> numbers; // of the rows
        QString name; // of the only thing, or how many they are
        QString impact;
    };

    ChangePlan(ClusterClient &client, Jobs &jobs, QObject *parent = nullptr);

    /// What was done before leaves the plan.
    void collect(const AccessChanges &changes);
    /// The same; but one change that can be undone is applied at once, unless others wait.
    void take(const AccessChanges &changes);
    /// A change that was carried out elsewhere, if it can be retried or undone.
    void keep(AccessChange change, const StepsOutcome &outcome);
    void apply() { queue(Stage::Planned); }
    void retry() { queue(Stage::Failed); }
    /// If that would destroy something, the inverse changes are only planned.
    void undo();
    /// After the change under way.
    void stop();
    /// The rows with @p keys, or all if there is none; what is under way stays.
    void discard(const QStringList &keys = {});

    [[nodiscard]] KeyedModel &rows() { return m_rows; }
    [[nodiscard]] Counts counts() const;
    [[nodiscard]] Losses losses() const;

Q_SIGNALS:
    void changed();
    /// Nothing is under way any more.
    void ended();

private:
    enum class Stage { Planned, Queued, Running, Done, Failed };
    struct Entry
    {
        AccessChange change;
        Stage stage = Stage::Planned;
        QString failure = {};
    };

    void queue(Stage from);
    void start();
    void runNext();
    void onOutcome(int number, const StepsOutcome &outcome);
    void end();
    void examineNext();
    void publish();
    void publishSoon();
    [[nodiscard]] static Cell resultCell(const Entry &entry);

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_rows;
    std::map<int, Entry> m_entries; // by a number that counts up
    int m_last = 0;
    Jobs::Number m_job = 0; // while changes are under way
    int m_finished = 0;
    QStringList m_failures; // of that job
    bool m_isExamining = false;
    QTimer m_publishing;
};

} // namespace mdash::console
