#pragma once

#include "client/requestscope.h"
#include "pages/dashboards/dashboarddraft.h"

#include <QWidget>

class QLineEdit;
class QPushButton;

namespace mdash::console {

class Banner;
class DiffView;
class EditorTools;
class JsonEditor;
class MergePane;

/// Edits dashboards as JSON. Keeps a draft for each dashboard with unsaved changes.
class EditorPane final : public QWidget
{
    Q_OBJECT

public:
    EditorPane(ClusterClient &client, Jobs &jobs, const QString &draftsFolder, QWidget *parent);
    ~EditorPane() override;

    /// Shows the dashboard's draft, if there is one.
    void open(const QString &uid);
    /// @p stored is the latest version of the open dashboard.
    void follow(const StoredDashboard &stored);
    /// The dashboards that have a draft.
    [[nodiscard]] std::vector<ContentHit> drafted() const;
    [[nodiscard]] DraftFiles &files() { return m_files; }
    [[nodiscard]] EditorTools &tools() { return *m_tools; }
    void focusText();

Q_SIGNALS:
    void draftsChanged();
    void saved(const mdash::ContentHit &dashboard);
    /// Emitted when drafts of @p dashboards were recovered from disk.
    void resumed(const std::vector<mdash::ContentHit> &dashboards);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    [[nodiscard]] QLayout *createButtons();
    void add(DashboardDraft *draft);
    void resume(const std::vector<SavedDraft> &drafts);
    void resolve();
    void showDraft();
    void showPhase();
    void check(const std::function<void(DashboardDraft &)> &ifGood = {});
    void setInvalid(bool isInvalid);
    void showPart();

    ClusterClient &m_client;
    Jobs &m_jobs;
    DraftFiles m_files;
    std::map<QString, DashboardDraft *> m_drafts; // by uid
    QString m_uid;
    DashboardDraft *m_open = nullptr;
    Banner *m_phase, *m_error;
    JsonEditor *m_editor;
    EditorTools *m_tools;
    MergePane *m_merge;
    DiffView *m_diff;
    QLineEdit *m_message = nullptr;
    QPushButton *m_compare = nullptr, *m_discard = nullptr, *m_overwrite = nullptr, *m_save = nullptr;
    QTimer m_pause;
    bool m_isInvalid = false; // the text failed its check and has not changed since
    RequestScope m_requests;
};

} // namespace mdash::console
