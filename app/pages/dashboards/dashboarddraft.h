#pragma once

#include "models/dashboardsave.h"
#include "models/jobs.h"

class QTextDocument;

namespace mdash::console {

/// The text of one dashboard while somebody edits it, and its way into the cluster. Nothing but takeNewest() drops what was typed.
class DashboardDraft final : public QObject
{
    Q_OBJECT

public:
    enum class Phase { Editing, Saving, Saved, Failed, Overtaken, Deleted };

    DashboardDraft(ClusterClient &client, Jobs &jobs, const StoredDashboard &stored, QObject *parent);

    [[nodiscard]] QTextDocument *document() const { return m_document; }
    [[nodiscard]] QString text() const;
    /// Whether dropping it would lose something.
    [[nodiscard]] bool isPrecious() const;
    [[nodiscard]] Phase phase() const { return m_phase; }
    /// Why it failed.
    [[nodiscard]] const QString &problem() const { return m_problem; }
    [[nodiscard]] const StoredDashboard &newest() const { return m_newest; }

    /// What the cluster has now. It replaces the text unless that was changed.
    void follow(const StoredDashboard &stored);
    /// As the version after the one that was edited.
    void save();
    /// As the version after the newest that is known, or anew if the dashboard was deleted.
    void overwrite();
    /// Drops what was typed; the document can undo that.
    void takeNewest();

    QString message; // of the version that it becomes

Q_SIGNALS:
    void changed();
    void saved();

private:
    void set(Phase phase, const QString &problem = {});
    void onSaved(const QString &typed);
    void onRefused(const Error &error);

    ClusterClient &m_client;
    Jobs &m_jobs;
    StoredDashboard m_base, m_newest;
    QTextDocument *m_document;
    Phase m_phase = Phase::Editing;
    QString m_problem;
};

} // namespace mdash::console
