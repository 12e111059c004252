#pragma once

#include "client/clusterclient.h"

#include <QStatusBar>

class QLabel;

namespace mdash::console {

class StateLabel;

/// Shows the current node, the signed-in user, the age of the page's data and the time zone.
class StatusLine final : public QStatusBar
{
    Q_OBJECT

public:
    explicit StatusLine(QWidget *parent);

    void showConnection(const ConnectionState &state);
    void showVersion(const QString &version);
    /// @p respondedAt is in epoch ms, or 0 for never.
    void showAge(qint64 respondedAt, bool isStale);
    /// Sets the number of drafts on @p page. The total over all pages is shown. A page's count is removed when the page is destroyed.
    void showDrafts(const QObject &page, int count);

private:
    void summariseDrafts();

    StateLabel *m_node, *m_age, *m_drafts;
    QLabel *m_version, *m_user, *m_zone;
    QHash<const QObject *, int> m_draftsByPage;
};

} // namespace mdash::console
