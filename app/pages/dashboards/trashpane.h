#pragma once

#include "pages/dashboards/trashitems.h"

#include <QWidget>

class QAction;

namespace mdash::console {

class Banner;
class RowsView;

/// Lists, restores and permanently deletes the folders and dashboards that were deleted in the last 30 days.
class TrashPane final : public QWidget
{
    Q_OBJECT

public:
    TrashPane(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// @p hits is all current folders and dashboards. Reloads the trash if the pane is visible.
    void follow(const std::vector<ContentHit> &hits);
    /// Selects the item once the trash is loaded, and asks whether to restore it.
    void showItem(const QString &uid);

Q_SIGNALS:
    void restored();
    void closed();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void read();
    void list(const std::vector<TrashItem> &items);
    void confirmRequested();
    void fetch();
    [[nodiscard]] QString effectText() const;
    void restore();
    void confirmDeletion();
    void deletePermanently();
    void showFailure(const BatchResults &results);

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_rows;
    RowsView *m_view;
    Banner *m_prompt;
    QAction *m_restore, *m_delete;
    void (TrashPane::*m_confirmed)() = &TrashPane::restore; // what the prompt asks about
    std::vector<ContentHit> m_hits, m_deleted, m_chosen;
    std::vector<TrashItem> m_items;
    QString m_pendingSelection; // uid
    bool m_isReading = false, m_isStale = false;
};

} // namespace mdash::console
