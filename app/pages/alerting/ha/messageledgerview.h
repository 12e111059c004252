#pragma once

#include "models/alertingrows.h"
#include "models/orders.h"

#include <QWidget>

class QComboBox;

namespace mdash::console {

class MessageStory;
class RowsView;

/// The messages, a page at a time, with the story of the selected one below.
class MessageLedgerView final : public QWidget
{
    Q_OBJECT

public:
    MessageLedgerView(ClusterClient &client, Jobs &jobs, QWidget *parent);

    /// @p newest is the first page of all messages; another one is asked for.
    void refresh(const NotificationList &newest);
    /// Explains it, also if it is on another page.
    void showMessage(const QString &nkey);
    [[nodiscard]] MessageStory &story() { return *m_story; }

Q_SIGNALS:
    /// Page and story are there.
    void loaded();
    void failed(const mdash::Error &error);
    void chosen(const QString &nkey, const QString &title);

private:
    [[nodiscard]] QString query() const;
    void ask();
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
