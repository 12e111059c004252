#pragma once

#include "models/alertingrows.h"
#include "models/orders.h"

#include <QWidget>

class QComboBox;

namespace mdash::console {

class MessageStory;
class RowsView;

/// The notifications, a page at a time, beside the details of the selected one.
class MessageLedgerView final : public QWidget
{
    Q_OBJECT

public:
    MessageLedgerView(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void refresh();
    /// Puts the server's totals beside the choices. Without any, those that need the same release cannot be chosen.
    void setTotals(const std::optional<DeliveryStatus> &totals);
    /// Only overdue and failed notifications.
    void showProblems();
    /// Explains it, also if it is on another page.
    void showMessage(const QString &nkey);
    [[nodiscard]] MessageStory &story() { return *m_story; }

Q_SIGNALS:
    /// Page and story are there.
    void loaded();
    void failed(const mdash::Error &error);
    void chosen(const QString &nkey, const QString &title);

private:
    [[nodiscard]] QWidget *makeList();
    [[nodiscard]] QString query() const;
    void turnTo(const QStringList &cursors);
    void showPage(const NotificationList &page);

    ClusterClient &m_client;
    KeyedModel m_rows;
    QComboBox *m_state;
    RowsView *m_view;
    MessageStory *m_story;
    QAction *m_newer, *m_older;
    QStringList m_cursors; // of the pages from the second to the one that is shown
    QString m_next, m_explained;
    bool m_wasFilled = false;
};

} // namespace mdash::console
