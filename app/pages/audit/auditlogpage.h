#pragma once

#include "models/audittrail.h"
#include "models/writerequests.h"
#include "widgets/page.h"

#include <QElapsedTimer>

class QLabel;
class QPushButton;

namespace mdash::console {

class AuditFilterForm;
class DetailPane;
class RevertPrompt;
class RowsView;

/// The audit log: who changed what, when, where and why, with the before and after values of the selected event.
class AuditLogPage final : public Page
{
    Q_OBJECT

public:
    AuditLogPage(ClusterClient &client, Jobs &jobs, QWidget *parent = nullptr);

    void refresh() override;
    /// Shows the events of one object. @p object is `kind/object`, or just the object to match any kind.
    void showObject(const QString &object) override;
    /// Searches for @p words.
    void showFiltered(const QString &words) override;
    /// Exports all events that match the filter, not only the loaded ones. @p format is `csv` or `json`.
    void exportTo(const QString &path, const QString &format);

private:
    void createActions();
    QWidget *createList();
    void load();
    void applyFilter();
    void readOlder();
    void showEvents();
    void showSelected();
    [[nodiscard]] const AuditEvent *selected() const;

    ClusterClient &m_client;
    Jobs &m_jobs;
    AuditTrail m_trail;
    QString m_query;
    int m_utcOffset = 0; // UTC offset of the displayed times, in seconds
    KeyedModel m_events, m_changes;
    AuditFilterForm *m_form;
    Banner *m_problem;
    RevertPrompt *m_revert;
    RowsView *m_view, *m_changesView;
    DetailPane *m_pane;
    QLabel *m_count;
    QPushButton *m_older;
    QElapsedTimer m_sinceSearch;
    QAction *m_follow = nullptr, *m_followActor = nullptr, *m_export = nullptr;
};

} // namespace mdash::console
