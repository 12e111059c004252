#pragma once

#include "models/dashboardsave.h"
#include "models/jobs.h"
#include "pages/dashboards/draftfiles.h"

class QTextDocument;

namespace mdash::console {

/// The text of one dashboard while somebody edits it, and its way into the cluster. Nothing but takeNewest() drops what was typed,
/// and while it is precious it is on the disk, too.
class DashboardDraft final : public QObject
{
    Q_OBJECT

public:
    enum class Phase { Editing, Resumed, Merged, Saving, Saved, Failed, Overtaken, Deleted };

    DashboardDraft(ClusterClient &client, Jobs &jobs, DraftFiles &files, const StoredDashboard &stored, QObject *parent);
    DashboardDraft(ClusterClient &client, Jobs &jobs, DraftFiles &files, const KeptDraft &kept, QObject *parent);

    [[nodiscard]] QTextDocument *document() const { return m_document; }
    [[nodiscard]] QString text() const;
    /// Whether dropping it would lose something.
    [[nodiscard]] bool isPrecious() const;
    [[nodiscard]] Phase phase() const { return m_phase; }
    /// Why it failed.
    [[nodiscard]] const QString &problem() const { return m_problem; }
    [[nodiscard]] const StoredDashboard &newest() const { return m_newest; }
    /// The version that was edited.
    [[nodiscard]] const StoredDashboard &base() const { return m_base; }
    /// When it last went to the disk, epoch ms.
    [[nodiscard]] qint64 typedAt() const { return m_typedAt; }
    /// Of the version that it becomes.
    [[nodiscard]] const QString &message() const { return m_message; }
    void setMessage(const QString &message);

    /// What the cluster has now. It replaces the text unless that was changed.
    void follow(const StoredDashboard &stored);
    /// As the version after the one that was edited.
    void save();
    /// As the version after the newest that is known, or anew if the dashboard was deleted.
    void overwrite();
    /// Drops what was typed; the document can undo that.
    void takeNewest();
    /// Goes on with @p merged, which has the changes of @p theirs, too; the document can undo that.
    void takeMerged(const StoredDashboard &theirs, const std::string &merged);
    /// Brings its file up to date now, instead of within half a second.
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
    void onRefused(const Error &error);

    ClusterClient &m_client;
    Jobs &m_jobs;
    DraftFiles &m_files;
    StoredDashboard m_base, m_newest;
    std::vector<std::pair<int, StoredDashboard>> m_formerBases; // each holds again below that many steps of undoing
    QTextDocument *m_document;
    Phase m_phase = Phase::Editing;
    QString m_problem, m_message, m_file;
    std::size_t m_keptHash = 0; // of what the file has; 0: there is none
    qint64 m_typedAt = 0;
    QTimer m_keeping;
};

} // namespace mdash::console
