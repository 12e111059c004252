#pragma once

#include "api/contentdetails.h"
#include "client/clusterclient.h"
#include "client/requestscope.h"
#include "panels/sourcetypes/sourcetype.h"
#include "panels/upgrade/jsontree.h"

#include <QWidget>

class QComboBox;
class QLineEdit;

namespace mdash::console {

class PanelCard;

/// Runs one query on a data source and shows the result as a panel. The query text is remembered per data source.
class QueryBox final : public QWidget
{
    Q_OBJECT

public:
    QueryBox(ClusterClient &client, QWidget *parent);

    /// An empty uid disables the box.
    void open(const ListedSource &source, const SourceType &type);

private:
    [[nodiscard]] JsonTree panel() const;
    void run();

    ClusterClient &m_client;
    QLineEdit *m_query;
    QComboBox *m_range, *m_form;
    PanelCard *m_card;
    ListedSource m_source;
    SourceType m_type;
    QHash<QString, QString> m_typed; // by uid
    RequestScope m_requests;
};

} // namespace mdash::console
