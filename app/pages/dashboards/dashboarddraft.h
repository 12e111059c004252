#pragma once

#include "models/dashboardsave.h"
#include "models/jobs.h"
#include "pages/dashboards/draftfiles.h"

class QTextDocument;

namespace mdash::console {

/// The JSON text of a dashboard being edited, and the logic to save it. Only takeNewest() discards the user's edits. Unsaved edits are also
/// kept on disk.
class DashboardDraft final : public QObject
{
    Q_OBJECT

public:
    enum class Phase { Editing, Resumed, Merged, Saving, Saved, Failed, Outdated, Deleted };

    DashboardDraft(ClusterClient &client, Jobs &jobs, DraftFiles &files, const StoredDashboard &stored, QObject *parent);
    DashboardDraft(ClusterClient &client, Jobs &jobs, DraftFiles &files, const SavedDraft &kept, QObject *parent);

    [[nodiscard]] QTextDocument *document() const { return m_document; }
    [[nodiscard]] QString text() const;
    /// Whether discarding the draft would lose edits.
    [[nodiscard]] bool hasUnsavedWork() const;
    [[nodiscard]] Phase phase() const { return m_phase; }
    /// The error message in Phase::Failed.
    [[nodiscard]] const QString &problem() const { return m_problem; }
    [[nodiscard]] const StoredDashboard &newest() const { return m_newest; }
    /// The version that the edits are based on.
    [[nodiscard]] const StoredDashboard &base() const { return m_base; }
    /// When the draft was last written to disk, in epoch ms.
    [[nodiscard]] qint64 typedAt() const { return m_typedAt; }
    /// The version message for the next save.
    [[nodiscard]] const QString &message() const { return m_message; }
    void setMessage(const QString &message);

    /// Updates the draft with the currently @p stored dashboard. Replaces the text unless the user has edited it.
    void follow(const StoredDashboard &stored);
    /// Saves the text as the successor of base().
    void save();
    /// Saves the text as the successor of newest(), or recreates the dashboard if it was deleted.
    void overwrite();
    /// Discards the edits. This is an undo step of the document.
    void takeNewest();
    /// Continues with @p merged, which includes the changes in @p theirs. This is an undo step of the document.
    void takeMerged(const StoredDashboard &theirs, const std::string &merged);
    /// Updates the draft file now instead of within 500 ms.
    void keep();

Q_SIGNALS:
    void changed();
    void saved();

private:
    void set(Phase phase, const QString &problem = {});
    void onTyped();
    void replaceText(const QString &now);
    void rebase(const StoredDashboard &base, const std::string &now);
    void onSaved(const QString &typed);
    void onRejected(const Error &error);

    ClusterClient &m_client;
    Jobs &m_jobs;
    DraftFiles &m_files;
    StoredDashboard m_base, m_newest;
    std::vector<std::pair<int, StoredDashboard>> m_previousBases; // each base is restored when the undo depth falls below its number
    QTextDocument *m_document;
    Phase m_phase = Phase::Editing;
    QString m_problem, m_message, m_file;
    std::size_t m_keptHash = 0; // hash of the file's content; 0 if there is no file
    qint64 m_typedAt = 0;
    QTimer m_keeping;
};

} // namespace mdash::console
