#pragma once

#include "api/content.h"
#include "client/clusterclient.h"
#include "client/requestscope.h"
#include "models/keyedmodel.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class Banner;
class RowsView;

/// Lists everyone who can see a dashboard or folder, with the reasons. The list can be long, so it is fetched only when the pane is shown
/// or the user reloads it.
class AudiencePane final : public QWidget
{
    Q_OBJECT

public:
    AudiencePane(ClusterClient &client, QWidget *parent);

    /// An empty uid clears the pane.
    void open(const ContentHit &object);
    void exportTo(const QString &path);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void reload();
    void showReasons();

    ClusterClient &m_client;
    KeyedModel m_rows;
    QLabel *m_summary;
    Banner *m_message;
    RowsView *m_view;
    QLabel *m_reasons, *m_notes;
    QString m_path;
    RequestScope m_requests;
};

/// The API path below which the permissions of @p object are managed.
[[nodiscard]] QString accessControlPath(const ContentHit &object);

} // namespace mdash::console
