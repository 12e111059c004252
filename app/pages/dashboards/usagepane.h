#pragma once

#include "models/dashboardsave.h"

#include <QWidget>

namespace mdash::console {

class RowsView;

/// What depends on a dashboard, and which data sources it asks.
class UsagePane final : public QWidget
{
    Q_OBJECT

public:
    UsagePane(ClusterClient &client, QWidget *parent);

    void open(const QString &uid);
    void follow(const StoredDashboard &stored);

Q_SIGNALS:
    void pageWanted(const QString &id, const QString &object);

private:
    void askForSources(const StoredDashboard &stored);
    void list();

    ClusterClient &m_client;
    KeyedModel m_uses;
    RowsView *m_view;
    QString m_uid;
    int m_version = 0; // of m_sources
    std::vector<Row> m_dependants, m_sources; // each stands for a QStringList: the page that shows it, and its object
};

} // namespace mdash::console
