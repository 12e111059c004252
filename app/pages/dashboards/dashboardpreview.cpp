#include "pages/dashboards/dashboardpreview.h"

#include "languages/servertexts.h"
#include "models/dashboardtext.h"
#include "models/offthread.h"
#include "models/texts.h"
#include "pages/dashboards/previewbar.h"
#include "widgets/icons.h"
#include "widgets/panelcard.h"

#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimeZone>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int gridColumns = 24, rowHeight = 30, gridGap = 8;

std::vector<view::Annotation> annotationsAt(const DashboardContent &content, const view::Placed &place)
{
    std::vector<view::Annotation> own;
    std::ranges::copy_if(content.annotations, std::back_inserter(own), [&place](const view::Annotation &mark) {
        return mark.panels.empty() || std::ranges::count(mark.panels, place.id) > 0;
    });
    return own;
}

/// Panels of two responses belong together only if this is equal.
std::string previewLabelsOf(const DashboardContent &content)
{
    std::string labels = std::to_string(content.dashboard.version);
    for (const view::Placed &place : content.dashboard.layout)
        labels += jsonOf(view::VariableChoice{{std::to_string(place.id), place.repeatIndex ? place.title : ""}, place.repeatValues});
    for (const auto &[name, variable] : content.variables)
        labels += jsonOf(variable.current);
    return labels;
}

} // namespace

void fetchViews(ClusterClient &client, QObject *context, const QString &uid, view::ViewRequest request,
                const std::function<void(const Result<DashboardContent> &)> &done)
{
    request.browserZone = QTimeZone::systemTimeZoneId().toStdString();
    request.everyTab = true;
    const ApiCall call{.path = dashboardPath(uid) + "/view"_L1, .method = "POST", .body = jsonOf(request)};
    client.send(call, context, [context, done](const Result<ApiResponse> &response) {
        if (!response)
            return done(tl::unexpected(response.error()));
        offThread(context, [body = response->body] { return readDashboardContent(body); }, done);
    });
}

DashboardPreview::DashboardPreview(ClusterClient &client, QWidget *parent)
    : QWidget(parent), m_client(client), m_bar(new PreviewBar(this)), m_area(new QScrollArea(this)), m_queriedAt(new QLabel(this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 8, 0, 0);
    layout->addWidget(m_bar);
    layout->addWidget(m_area, 1);
    layout->addWidget(m_queriedAt, 0, Qt::AlignRight);
    m_queriedAt->setForegroundRole(QPalette::PlaceholderText);
    m_area->setWidgetResizable(true);
    m_area->setFrameShape(QFrame::NoFrame);
    m_area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_area->setAccessibleName(tr("Preview"));
    m_area->viewport()->installEventFilter(this);
    m_scrolled.setSingleShot(true);
    m_scrolled.setInterval(150);
    connect(&m_scrolled, &QTimer::timeout, this, &DashboardPreview::loadSeen);
    connect(m_area->verticalScrollBar(), &QScrollBar::valueChanged, &m_scrolled, qOverload<>(&QTimer::start));
    connect(m_bar, &PreviewBar::chosen, this, &DashboardPreview::load);
    showMessage(tr("Select a dashboard to preview it."));
}

void DashboardPreview::open(const QString &uid)
{
    m_uid = uid;
    m_openRows.clear();
    m_pendingSelection.reset();
    m_bar->forgetVariables();
    showMessage(uid.isEmpty() ? tr("Select a dashboard to preview it.") : tr("Loading…"));
}

void DashboardPreview::follow(int version)
{
    // A reload resets the zoom of the charts.
    const bool isInUse = isActiveWindow() && (m_area->underMouse() || m_area->isAncestorOf(window()->focusWidget()));
    if (std::exchange(m_version, version) != version || (m_reloadDue.hasExpired() && !isInUse))
        load();
}

void DashboardPreview::fetch(view::ViewRequest request, const std::function<void(const Result<DashboardContent> &)> &done)
{
    m_bar->fill(request);
    request.rows = m_openRows;
    fetchViews(m_client, m_requests.context(), m_uid, request, done);
}

void DashboardPreview::load()
{
    if (m_uid.isEmpty())
        return;
    m_requests.restart();
    m_reloadDue.setRemainingTime(std::chrono::minutes(1));
    const view::WindowSize window{static_cast<double>(m_area->viewport()->width()), m_area->viewport()->height() * 2.0};
    fetch({.window = window}, [this](const Result<DashboardContent> &content) {
        if (content) {
            m_bar->showVariables(*content);
            m_queriedAt->setText(tr("Queried at %1").arg(timeText(QDateTime::currentMSecsSinceEpoch())));
            Q_EMIT loaded(*content);
        }
        if (content && content->problem.isEmpty() && !content->dashboard.layout.empty())
            return layOut(*content);
        const int version = content && content->problem.isEmpty() ? m_version : 0;
        showMessage(!content                     ? content.error().detail.english()
                    : content->problem.isEmpty() ? tr("%1 has no panels yet.").arg(QString::fromStdString(content->dashboard.title))
                                                 : serverText(content->problem));
        m_version = version;
        Q_EMIT ready();
    });
}

void DashboardPreview::loadSeen()
{
    const QRect seen = m_area->viewport()->rect().translated(0, m_area->verticalScrollBar()->value());
    std::vector<view::WantedPanel> wanted;
    std::vector<std::pair<view::Placed, QPointer<PanelCard>>> cards;
    for (Shown &each : m_panels) {
        if (!each.awaiting || !each.widget->geometry().intersects(seen))
            continue;
        const QSizeF size = each.widget->size();
        wanted.push_back({each.place.id, each.place.repeatIndex, size.width(), size.height(), {}});
        cards.emplace_back(each.place, std::exchange(each.awaiting, nullptr));
    }
    if (wanted.empty())
        return;
    fetch({.panels = wanted}, [this, cards](const Result<DashboardContent> &content) {
        if (content && content->problem.isEmpty() && previewLabelsOf(*content) != m_labels) {
            m_requests.restart();
            m_bar->showVariables(*content);
            Q_EMIT loaded(*content);
            return layOut(*content);
        }
        for (const auto &[place, guard] : cards) {
            PanelCard *card = guard;
            if (const PanelView *view = content ? content->viewOf(place) : nullptr; view && card)
                m_toDraw.push_back({card, *view, annotationsAt(*content, place)});
            else if (card)
                card->showMessage(content ? serverText(content->problem) : content.error().detail.english(), true);
        }
        drawNext();
    });
}

void DashboardPreview::showMessage(const QString &message)
{
    m_requests.restart();
    m_version = 0;
    m_queriedAt->clear();
    m_panels.clear();
    m_toDraw.clear();
    m_canvas = nullptr;
    auto *label = new QLabel(message);
    label->setTextFormat(Qt::PlainText);
    label->setAlignment(Qt::AlignCenter);
    label->setWordWrap(true);
    m_area->setWidget(label);
}

QWidget *DashboardPreview::createRow(const view::Placed &place, QWidget *canvas)
{
    const bool isClosed = place.collapsed.value_or(false);
    auto *row = new QToolButton(canvas);
    row->setText(plainCaption(QString::fromStdString(place.title)));
    row->setIcon(icon(isClosed ? u"chevron-right"_s : u"chevron-down"_s));
    row->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    row->setAutoRaise(true);
    connect(row, &QToolButton::clicked, this, [this, id = place.id, isClosed] {
        m_openRows[std::to_string(id)] = isClosed;
        load();
    });
    return row;
}

void DashboardPreview::layOut(const DashboardContent &content)
{
    m_panels.clear();
    m_toDraw.clear();
    m_labels = previewLabelsOf(content);
    auto *canvas = new QWidget;
    for (const view::Placed &place : content.dashboard.layout) {
        if (place.type == "row") {
            if (place.h > 0)
                m_panels.push_back({place, createRow(place, canvas)});
            continue;
        }
        auto *card = new PanelCard(QString::fromStdString(place.title), canvas);
        const PanelView *view = content.viewOf(place);
        if (view)
            m_toDraw.push_back({card, *view, annotationsAt(content, place)});
        else
            card->showMessage(tr("Loading…"), false);
        m_panels.push_back({place, card, view ? nullptr : card, createJsonButton(place, card)});
    }
    const int position = m_area->verticalScrollBar()->value();
    m_canvas = canvas;
    arrange();
    m_area->setWidget(canvas);
    m_area->verticalScrollBar()->setValue(position);
    showRequested();
    drawNext();
}

QWidget *DashboardPreview::createJsonButton(const view::Placed &place, PanelCard *card)
{
    const QString title = QString::fromStdString(place.title);
    auto *button = new QToolButton(card);
    button->setIcon(icon(u"code"_s));
    button->setAutoRaise(true);
    button->setAccessibleName(tr("Show %1 in the JSON").arg(title));
    button->setToolTip(plainTip(button->accessibleName()));
    button->setFixedSize(24, 20);
    card->setTitleButton(button);
    card->addAction(plainCaption(button->accessibleName()), button,
                    &QToolButton::click); // also works if the card is too narrow for the button
    card->setContextMenuPolicy(Qt::ActionsContextMenu);
    connect(button, &QToolButton::clicked, this, [this, id = place.id, title] { Q_EMIT jsonRequested(id, title); });
    return button;
}

void DashboardPreview::goToPanel(qint64 id, const QString &title)
{
    if (id == 0 && title.isEmpty())
        return;
    m_pendingSelection.emplace(id, title.toStdString());
    if (m_canvas)
        showRequested();
}

void DashboardPreview::showRequested()
{
    if (!m_pendingSelection)
        return;
    auto found = std::ranges::find(m_panels, m_pendingSelection->first, [](const Shown &each) { return qint64(each.place.id); });
    if (found == m_panels.end())
        found = std::ranges::find(m_panels, m_pendingSelection->second, [](const Shown &each) { return each.place.title; });
    if (found != m_panels.end()) {
        m_area->verticalScrollBar()->setValue(found->widget->y());
        (found->toJson ? found->toJson : found->widget)->setFocus(Qt::TabFocusReason);
        return m_pendingSelection.reset();
    }
    bool opens = false;
    for (const Shown &each : m_panels) {
        if (each.place.collapsed.value_or(false))
            opens |= !std::exchange(m_openRows[std::to_string(each.place.id)], true);
    }
    opens ? load() : m_pendingSelection.reset();
}

/// Draws one panel per event loop iteration to keep the window responsive.
void DashboardPreview::drawNext()
{
    if (m_toDraw.empty())
        return Q_EMIT ready();
    m_toDraw.front().card->show(m_toDraw.front().view, m_toDraw.front().annotations);
    m_toDraw.erase(m_toDraw.begin());
    QTimer::singleShot(0, m_canvas, [this] { drawNext(); });
}

bool DashboardPreview::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        arrange();
    return QWidget::eventFilter(watched, event);
}

void DashboardPreview::arrange()
{
    if (!m_canvas)
        return;
    const double column = static_cast<double>(m_area->viewport()->width() + gridGap) / gridColumns;
    int bottom = 0;
    for (const auto &[place, widget, awaiting, toJson] : m_panels) {
        const int height = place.h * (rowHeight + gridGap) - gridGap;
        const QRect where(static_cast<int>(place.x * column), place.y * (rowHeight + gridGap), static_cast<int>(place.w * column) - gridGap,
                          height);
        widget->setGeometry(place.type == "row" ? QRect(where.topLeft(), where.size().boundedTo({widget->sizeHint().width(), height}))
                                                : where);
        bottom = std::max(bottom, where.bottom() + 1);
    }
    m_canvas->setMinimumHeight(bottom);
    m_scrolled.start();
}

} // namespace mdash::console

#include "moc_dashboardpreview.cpp"
