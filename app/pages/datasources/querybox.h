#pragma once

#include "api/contentdetails.h"
#include "api/dashboardcontent.h"
#include "client/clusterclient.h"

#include <QWidget>

class QComboBox;
class QLineEdit;

namespace mdash::console {

class PanelCard;

/// One query of a data source, and its answer as a panel would show it. What was typed is kept for each data source.
class QueryBox final : public QWidget
{
    Q_OBJECT

public:
    QueryBox(ClusterClient &client, QWidget *parent);

    /// One without a uid: none.
    void open(const ListedSource &source);

private:
    [[nodiscard]] std::string requestBody() const;
    void run();
    void take(const Result<DashboardContent> &content);

    ClusterClient &m_client;
    QLineEdit *m_query;
    QComboBox *m_range, *m_form;
    PanelCard *m_card;
    ListedSource m_source;
    QHash<QString, QString> m_typed; // by uid
    int m_question = 0; // the newest; answers of older ones are dropped
};

} // namespace mdash::console
