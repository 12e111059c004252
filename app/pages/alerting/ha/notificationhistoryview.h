#pragma once

#include "models/alertingrows.h"
#include "models/writerequests.h"

#include <QWidget>

class QBoxLayout;
class QComboBox;
class QPushButton;

namespace mdash::console {

class Banner;
class NotificationDetailView;
class NotificationSearch;
class RowsView;

/// A paginated list of notifications, with the details of the selected one beside it.
class NotificationHistoryView final : public QWidget
{
    Q_OBJECT

public:
    NotificationHistoryView(ClusterClient &client, Jobs &jobs, QWidget *parent);

    void refresh();
    void search(const QString &words);
    void focusSearch();
    /// Shows the server's totals in the result filter. Without totals, the Problems and Pending filters are disabled.
    void setTotals(const std::optional<DeliveryStatus> &totals);
    /// Shows only overdue and failed notifications. An empty @p receiver means all contact points.
    void showProblems(const QString &receiver);
    /// Shows only the notifications behind a figure of the HA status. @p filter is its state and its period, as in a URL.
    void showFigure(const QString &filter, const QString &title);
    /// Shows the details of a notification, even if it is not on the current page.
    void showMessage(const QString &idempotencyKey);
    [[nodiscard]] NotificationDetailView &detailView() { return *m_detailView; }

Q_SIGNALS:
    /// Emitted when both the page and the details have loaded.
    void loaded();
    void failed(const mdash::Error &error);
    void chosen(const QString &idempotencyKey, const QString &title);

private:
    [[nodiscard]] QBoxLayout *createBar();
    [[nodiscard]] QString query() const;
    void turnTo(const QStringList &cursors);
    void narrowTo(const QString &receiver, const QString &figure, const QString &title);
    void showSearchProblem(const QString &problem);
    void showPage(const NotificationList &page, bool isFromCopy);

    ClusterClient &m_client;
    KeyedModel m_rows;
    NotificationSearch *m_search;
    Banner *m_searchProblem;
    QComboBox *m_state;
    QPushButton *m_receiverFilter; // shows and removes the filter by contact point or figure
    RowsView *m_view;
    NotificationDetailView *m_detailView;
    QAction *m_newer, *m_older;
    QStringList m_cursors; // cursors from the second page up to the current one
    QString m_next, m_explained, m_receiver, m_figure;
    bool m_wasFilled = false;
};

} // namespace mdash::console
