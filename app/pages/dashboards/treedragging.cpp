#include "pages/dashboards/treedragging.h"

#include "models/dashboardfolders.h"
#include "models/dashboardrows.h"
#include "widgets/rowsview.h"

#include <QApplication>
#include <QDrag>
#include <QDropEvent>
#include <QMimeData>
#include <QScrollBar>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

TreeDragging::TreeDragging(RowsView &view) : QObject(&view), m_view(view), m_mark(new QFrame(view.viewport()))
{
    m_mark->setFrameShape(QFrame::Box);
    m_mark->setLineWidth(2);
    m_mark->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_mark->hide();
    view.viewport()->setAcceptDrops(true);
    view.viewport()->installEventFilter(this);
}

QStringList TreeDragging::filesOf(const QDropEvent &event)
{
    QStringList paths;
    for (const QUrl &url : event.mimeData()->urls())
        paths.append(url.toLocalFile());
    return paths.contains(QString()) ? QStringList() : paths;
}

bool TreeDragging::eventFilter(QObject *, QEvent *event)
{
    switch (event->type()) {
    case QEvent::MouseButtonPress: {
        const auto &press = *static_cast<QMouseEvent *>(event);
        const bool isOnRow = press.button() == Qt::LeftButton && m_view.indexAt(press.pos()).isValid();
        m_pressed = isOnRow ? std::optional(press.pos()) : std::nullopt;
        return false;
    }
    case QEvent::MouseMove: return onMove(*static_cast<QMouseEvent *>(event));
    case QEvent::DragEnter:
    case QEvent::DragMove:
    case QEvent::Drop: onDrag(*static_cast<QDropEvent *>(event)); return true;
    case QEvent::DragLeave: m_mark->hide(); return true;
    default: return false;
    }
}

bool TreeDragging::onMove(const QMouseEvent &event)
{
    if (!m_pressed || !event.buttons().testFlag(Qt::LeftButton))
        return false;
    if ((event.pos() - *m_pressed).manhattanLength() < QApplication::startDragDistance() || !m_view.selectionModel()->hasSelection())
        return true;
    m_pressed.reset();
    auto *data = new QMimeData;
    data->setData(format, {});
    auto *drag = new QDrag(&m_view);
    drag->setMimeData(data);
    drag->exec(Qt::MoveAction);
    return true;
}

/// Rejects dropping a folder into itself, and a drop that would move nothing.
bool TreeDragging::acceptsSelection(const QModelIndex &folder) const
{
    for (QModelIndex above = folder; above.isValid(); above = above.parent()) {
        if (m_view.selectionModel()->isSelected(above))
            return false;
    }
    return std::ranges::any_of(m_view.selectionModel()->selectedRows(),
                               [&folder](const QModelIndex &row) { return row.parent() != folder; });
}

void TreeDragging::onDrag(QDropEvent &event)
{
    const QPoint at = event.position().toPoint();
    const auto hitOf = [](const QModelIndex &row) { return row.data(KeyedModel::ValueRole).value<ContentHit>(); };
    QModelIndex folder = m_view.indexAt(at).siblingAtColumn(0);
    if (!isFolderHit(hitOf(folder)))
        folder = folder.parent();
    const QStringList files = filesOf(event);
    const bool isSelection = event.mimeData()->hasFormat(format) && (!event.source() || event.source() == &m_view);
    const bool isTaken = isSelection ? acceptsSelection(folder) : !files.isEmpty();
    event.setDropAction(isSelection ? Qt::MoveAction : Qt::CopyAction); // a file manager deletes the source files after a move
    event.setAccepted(event.type() == QEvent::DragEnter ? isSelection || isTaken : isTaken);
    const QRect row = m_view.visualRect(folder), all = m_view.viewport()->rect();
    m_mark->setGeometry(folder.isValid() ? QRect(0, row.top(), all.width(), row.height()) : all);
    m_mark->setVisible(isTaken && event.type() != QEvent::Drop);
    if (event.type() == QEvent::DragMove && (at.y() < 12 || at.y() > all.height() - 12))
        m_view.verticalScrollBar()->triggerAction(at.y() < 12 ? QAbstractSlider::SliderSingleStepSub
                                                              : QAbstractSlider::SliderSingleStepAdd);
    if (event.type() != QEvent::Drop || !isTaken)
        return;
    if (isSelection)
        Q_EMIT selectionDropped(hitOf(folder).uid);
    else
        Q_EMIT filesDropped(files, hitOf(folder).uid);
}

} // namespace mdash::console

#include "moc_treedragging.cpp"
