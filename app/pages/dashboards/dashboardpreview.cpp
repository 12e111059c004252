#include "pages/dashboards/dashboardpreview.h"

#include "pages/dashboards/panelcard.h"

#include <QLabel>
#include <QScrollBar>
#include <QTimeZone>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int gridColumns = 24, rowHeight = 30, gridGap = 8;
constexpr double askedWindows = 2; // panels further down are not worked out

std::string viewBody(const QSize &window)
{
    std::string body;
    JsonWriter json(body);
    json.beginObject().member("browserZone", QString::fromUtf8(QTimeZone::systemTimeZoneId()));
    json.key("window")
        .beginObject()
        .member("width", window.width())
        .member("height", window.height() * askedWindows)
        .endObject()
        .endObject();
    return body;
}

} // namespace

DashboardPreview::DashboardPreview(ClusterClient &client, QWidget *parent) : QScrollArea(parent), m_client(client)
{
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAccessibleName(tr("Preview"));
    say(tr("Choose a dashboard to see it."));
}

void DashboardPreview::open(const ContentHit &dashboard)
{
    if (m_uid == dashboard.uid)
        return;
    m_uid = dashboard.uid;
    say(tr("Loading %1").arg(dashboard.title));
    refresh();
}

void DashboardPreview::refresh()
{
    if (m_uid.isEmpty())
        return;
    const QString path = u"/api/dashboards/uid/%1/view"_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(m_uid)));
    const ApiCall call{.path = path, .method = "POST", .body = viewBody(viewport()->size())};
    m_client.send(call, this, [this, question = ++m_question](const Result<ApiAnswer> &answer) {
        if (question != m_question)
            return;
        const auto content = answer ? readDashboardContent(answer->body) : Result<DashboardContent>(tl::unexpected(answer.error()));
        if (content && content->problem.isEmpty() && !content->dashboard.layout.empty())
            return show(*content);
        say(!content                            ? content.error().detail
            : content->dashboard.layout.empty() ? tr("%1 has no panels yet.").arg(QString::fromStdString(content->dashboard.title))
                                                : content->problem);
        m_isShown = true;
        Q_EMIT ready();
    });
}

void DashboardPreview::say(const QString &sentence)
{
    m_panels.clear();
    m_toDraw.clear();
    m_canvas = nullptr;
    auto *label = new QLabel(sentence);
    label->setTextFormat(Qt::PlainText);
    label->setAlignment(Qt::AlignCenter);
    label->setWordWrap(true);
    setWidget(label);
}

void DashboardPreview::show(const DashboardContent &content)
{
    m_panels.clear();
    m_toDraw.clear();
    auto *canvas = new QWidget;
    for (const view::Placed &place : content.dashboard.layout) {
        if (place.type == "row") {
            auto *title = new QLabel(QString::fromStdString(place.title), canvas);
            title->setTextFormat(Qt::PlainText);
            m_panels.emplace_back(place, title);
            continue;
        }
        auto *card = new PanelCard(QString::fromStdString(place.title), canvas);
        if (const PanelView *view = content.viewOf(place))
            m_toDraw.emplace_back(card, *view);
        m_panels.emplace_back(place, card);
    }
    const int position = verticalScrollBar()->value();
    m_canvas = canvas;
    setWidget(canvas);
    arrange();
    verticalScrollBar()->setValue(position);
    drawNext();
}

/// One panel a turn of the event loop, so that the window answers in between.
void DashboardPreview::drawNext()
{
    if (m_toDraw.empty()) {
        m_isShown = true;
        return Q_EMIT ready();
    }
    m_toDraw.front().first->show(m_toDraw.front().second);
    m_toDraw.erase(m_toDraw.begin());
    QTimer::singleShot(0, m_canvas, [this] { drawNext(); });
}

void DashboardPreview::resizeEvent(QResizeEvent *event)
{
    QScrollArea::resizeEvent(event);
    arrange();
}

void DashboardPreview::arrange()
{
    if (!m_canvas)
        return;
    const double column = static_cast<double>(viewport()->width() + gridGap) / gridColumns;
    int bottom = 0;
    for (const auto &[place, widget] : m_panels) {
        const int height = place.h * (rowHeight + gridGap) - gridGap;
        const QRect where(static_cast<int>(place.x * column), place.y * (rowHeight + gridGap), static_cast<int>(place.w * column) - gridGap,
                          height);
        widget->setGeometry(where);
        bottom = std::max(bottom, where.bottom() + 1);
    }
    m_canvas->setMinimumHeight(bottom);
}

} // namespace mdash::console

#include "moc_dashboardpreview.cpp"
