#pragma once

#include "api/views/dashboardcontent.h"
#include "client/clusterclient.h"
#include "client/requestscope.h"
#include "models/keyedmodel.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class RowsView;

/// Problems found by running the saved dashboard on the server: failing queries and variables, missing data sources and unknown panel
/// types.
class ProblemsPane final : public QWidget
{
    Q_OBJECT

public:
    ProblemsPane(ClusterClient &client, QWidget *parent);

    void open(const QString &uid);
    /// Runs all panels, unless they already ran for @p version.
    void follow(int version);
    /// Shows the problems that the preview found, until all panels have run.
    void inspect(const DashboardContent &content);

Q_SIGNALS:
    void counted(int problems);
    void jsonRequested(qint64 id, const QString &title);

private:
    void check();
    void run(const view::ViewRequest &request);
    void list(const std::vector<Row> &rows);

    ClusterClient &m_client;
    KeyedModel m_problems;
    RowsView *m_view;
    QLabel *m_status;
    QString m_uid;
    int m_version = 0; // last requested version
    RequestScope m_requests;
};

} // namespace mdash::console
