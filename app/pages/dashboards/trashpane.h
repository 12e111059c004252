#pragma once

#include "pages/dashboards/binitems.h"

#include <QWidget>

class QAction;

namespace mdash::console {

class Banner;
class RowsView;

/// The folders and dashboards that were deleted in the last 30 days, and the way back for them.
class BinPane final : public QWidget
{
    Q_OBJECT

public:
    BinPane(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// All that the cluster has. While it is shown, it reads the bin anew.
    void follow(const std::vector<ContentHit> &hits);
    /// Selects it once the bin is read, and asks whether to bring it back.
    void offer(const QString &uid);

Q_SIGNALS:
    void restored();
    void closed();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void read();
    void list(const std::vector<BinItem> &items);
    void askAboutWanted();
    void ask();
    [[nodiscard]] QString effectText() const;
    void restore();

    ClusterClient &m_client;
    Jobs &m_jobs;
    KeyedModel m_rows;
    RowsView *m_view;
    Banner *m_question;
    QAction *m_restore;
    std::vector<ContentHit> m_hits, m_deleted, m_chosen;
    std::vector<BinItem> m_items;
    QString m_wanted; // uid
    bool m_isReading = false, m_isStale = false;
};

} // namespace mdash::console
