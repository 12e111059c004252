#pragma once

#include "api/views/dashboardcontent.h"
#include "client/clusterclient.h"
#include "client/requestscope.h"

#include <QDeadlineTimer>
#include <QWidget>

class QLabel;
class QScrollArea;

namespace mdash::console {

class PanelCard;
class PreviewBar;

/// Runs dashboard @p uid on the server, including all its tabs. Calls @p done unless @p context was destroyed.
void fetchViews(ClusterClient &client, QObject *context, const QString &uid, view::ViewRequest request,
                const std::function<void(const Result<DashboardContent> &)> &done);

/// Draws a dashboard's panels from the views that the server computes. Panels further down are fetched when they scroll into view.
class DashboardPreview final : public QWidget
{
    Q_OBJECT

public:
    explicit DashboardPreview(ClusterClient &client, QWidget *parent = nullptr);

    void open(const QString &uid);
    /// Reloads the preview if it does not show @p version, or if it is a minute old and not in use.
    void follow(int version);
    /// Scrolls to the panel with @p id, or else the one with @p title, once the layout is loaded. Expands collapsed rows to find it.
    void goToPanel(qint64 id, const QString &title);
    /// Shows a message instead of the panels.
    void showMessage(const QString &message);

Q_SIGNALS:
    /// Emitted when the dashboard or an error is shown.
    void ready();
    /// @p content contains only the first panels.
    void loaded(const mdash::DashboardContent &content);
    void jsonRequested(qint64 id, const QString &title);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct ToDraw
    {
        PanelCard *card = nullptr;
        PanelView view;
        std::vector<view::Annotation> annotations;
    };
    struct Shown
    {
        view::Placed place;
        QWidget *widget = nullptr;
        PanelCard *awaiting = nullptr; // same as widget until its data is requested
        QWidget *toJson = nullptr; // the card's button that opens the JSON
    };

    void load();
    void loadSeen();
    void fetch(view::ViewRequest request, const std::function<void(const Result<DashboardContent> &)> &done);
    void layOut(const DashboardContent &content);
    [[nodiscard]] QWidget *createRow(const view::Placed &place, QWidget *canvas);
    [[nodiscard]] QWidget *createJsonButton(const view::Placed &place, PanelCard *card);
    void showRequested();
    void drawNext();
    void arrange();

    ClusterClient &m_client;
    PreviewBar *m_bar;
    QScrollArea *m_area;
    QLabel *m_queriedAt;
    QDeadlineTimer m_reloadDue;
    QString m_uid;
    int m_version = 0; // last requested version
    std::map<std::string, bool> m_openRows;
    std::string m_labels; // what the panels on the canvas were computed for
    QWidget *m_canvas = nullptr;
    std::vector<Shown> m_panels;
    std::vector<ToDraw> m_toDraw;
    std::optional<std::pair<qint64, std::string>> m_pendingSelection; // id and title
    QTimer m_scrolled;
    RequestScope m_requests;
};

} // namespace mdash::console
