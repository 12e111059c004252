#pragma once

#include "api/dashboardcontent.h"
#include "client/clusterclient.h"
#include "models/keyedmodel.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class RowsView;

/// What goes wrong when a node runs a dashboard as it was saved: failing queries and variables, missing data sources, unknown panels.
class ProblemsPane final : public QWidget
{
    Q_OBJECT

public:
    ProblemsPane(ClusterClient &client, QWidget *parent);

    void open(const QString &uid);
    /// Runs all panels, unless it has for this version.
    void follow(int version);
    /// What the preview came across; it counts until all panels have run.
    void glimpse(const DashboardContent &content);

Q_SIGNALS:
    void counted(int problems);
    void jsonWanted(qint64 id, const QString &title);

private:
    void check();
    void run(const view::ViewRequest &request);
    void list(const std::vector<Row> &rows);

    ClusterClient &m_client;
    KeyedModel m_problems;
    RowsView *m_view;
    QLabel *m_status;
    QString m_uid;
    int m_version = 0; // that was asked for
    int m_question = 0; // the newest; answers of older ones are dropped
};

} // namespace mdash::console
