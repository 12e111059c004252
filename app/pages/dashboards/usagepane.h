#pragma once

#include "models/dashboardsave.h"

#include <QWidget>

namespace mdash::console {

class RowsView;

/// Lists the dependants of a dashboard and the data sources that it queries.
class UsagePane final : public QWidget
{
    Q_OBJECT

public:
    UsagePane(ClusterClient &client, QWidget *parent);

    void open(const QString &uid);
    void follow(const StoredDashboard &stored);

Q_SIGNALS:
    void pageRequested(const QString &id, const QString &object);

private:
    void fetchSources(const StoredDashboard &stored);
    void list();

    ClusterClient &m_client;
    KeyedModel m_uses;
    RowsView *m_view;
    QString m_uid;
    int m_version = 0; // dashboard version that m_sources is for
    std::vector<Row> m_dependants, m_sources; // each row's value is a QStringList of page id and object
};

} // namespace mdash::console
