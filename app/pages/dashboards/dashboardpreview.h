#pragma once

#include "api/content.h"
#include "api/dashboardcontent.h"
#include "client/clusterclient.h"

#include <QScrollArea>

namespace mdash::console {

class PanelCard;

/// A dashboard's first panels, drawn in their places from what a node worked out for them.
class DashboardPreview final : public QScrollArea
{
    Q_OBJECT

public:
    explicit DashboardPreview(ClusterClient &client, QWidget *parent = nullptr);

    void open(const ContentHit &dashboard);
    /// Whether it shows a dashboard, or why not.
    [[nodiscard]] bool isShown() const { return m_isShown; }
    /// Asks for the open dashboard anew.
    void refresh();

Q_SIGNALS:
    void ready();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void show(const DashboardContent &content);
    using QWidget::show;
    void drawNext();
    void say(const QString &sentence);
    void arrange();

    ClusterClient &m_client;
    QString m_uid;
    QWidget *m_canvas = nullptr;
    std::vector<std::pair<view::Placed, QWidget *>> m_panels;
    std::vector<std::pair<PanelCard *, PanelView>> m_toDraw;
    bool m_isShown = false;
    int m_question = 0; // the newest; answers of older ones are dropped
};

} // namespace mdash::console
