#pragma once

#include "api/cluster.h"
#include "base/error.h"

#include <QVBoxLayout>
#include <QWidget>

namespace mdash::console {

class Banner;

/// One tab below the table of nodes.
class NodeTab : public QWidget
{
    Q_OBJECT

public:
    explicit NodeTab(QWidget *parent = nullptr);

    /// Called only for the visible tab: when it is shown, when another node is selected, and on each refresh.
    virtual void refresh(const ClusterReport &cluster, const MemberReport &selected) = 0;

protected:
    [[nodiscard]] QVBoxLayout &body() { return *m_body; }
    /// Shows @p error above the tab's content, which stays visible and is marked as stale. A database outage is reported only by the
    /// window's banner.
    void showProblem(const Error &error);
    void clearProblem();

private:
    QVBoxLayout *m_body;
    Banner *m_problem;
};

} // namespace mdash::console
