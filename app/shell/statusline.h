#pragma once

#include "client/clusterclient.h"

#include <QStatusBar>

class QLabel;

namespace mdash::console {

class StateLabel;

/// Which node answers, to whom, how old the page's data is, and in which zone times are.
class StatusLine final : public QStatusBar
{
    Q_OBJECT

public:
    explicit StatusLine(QWidget *parent);

    void showConnection(const ConnectionState &state);
    void showVersion(const QString &version);
    /// @p answeredAt: epoch ms, 0 for never. Data is late when two refreshes have not come.
    void showAge(qint64 answeredAt, std::chrono::seconds interval);

private:
    StateLabel *m_node, *m_age;
    QLabel *m_version, *m_user, *m_zone;
};

} // namespace mdash::console
