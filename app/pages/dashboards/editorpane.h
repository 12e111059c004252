#pragma once

#include "pages/dashboards/dashboarddraft.h"

#include <QWidget>

class QLineEdit;
class QPushButton;

namespace mdash::console {

class Banner;
class DifferenceView;
class JsonEditor;

/// Edits dashboards as JSON. It keeps a draft of each that was changed and not saved.
class EditorPane final : public QWidget
{
    Q_OBJECT

public:
    EditorPane(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// Shows its draft, if there is one.
    void open(const QString &uid);
    /// The newest version of the open one.
    void follow(const StoredDashboard &stored);
    /// The dashboards that have a draft.
    [[nodiscard]] std::vector<ContentHit> drafted() const;

Q_SIGNALS:
    void draftsChanged();
    void saved();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    [[nodiscard]] QLayout *makeButtons();
    void connectSearch();
    void showDraft();
    void showPhase();
    void check(const std::function<void(DashboardDraft &)> &ifGood = {});
    void showDifference();

    ClusterClient &m_client;
    Jobs &m_jobs;
    std::map<QString, DashboardDraft *> m_drafts; // by uid
    DashboardDraft *m_open = nullptr;
    Banner *m_phase, *m_mistake;
    QLineEdit *m_search;
    JsonEditor *m_editor;
    DifferenceView *m_difference;
    QLineEdit *m_message;
    QPushButton *m_compare = nullptr, *m_discard = nullptr, *m_save = nullptr;
    QTimer m_pause;
    int m_question = 0; // the newest; results of older checks are dropped
};

} // namespace mdash::console
