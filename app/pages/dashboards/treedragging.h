#pragma once

#include "api/content.h"

#include <QObject>
#include <QPoint>

class QDropEvent;
class QFrame;
class QMouseEvent;

namespace mdash::console {

class RowsView;

/// Drag and drop of selected rows and local files onto the folders in a tree of ContentHits. Dropping on a dashboard targets its folder.
/// Dropping below the rows targets the root.
class TreeDragging final : public QObject
{
    Q_OBJECT

public:
    /// MIME type for dragging the selection. It carries no data.
    static constexpr QLatin1StringView format{"application/x-mdash-selection"};

    explicit TreeDragging(RowsView &view);

    /// Returns an empty list unless all dragged items are local files.
    [[nodiscard]] static QStringList filesOf(const QDropEvent &event);

Q_SIGNALS:
    void selectionDropped(const QString &folderUid);
    void filesDropped(const QStringList &paths, const QString &folderUid);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool onMove(const QMouseEvent &event);
    void onDrag(QDropEvent &event);
    [[nodiscard]] bool acceptsSelection(const QModelIndex &folder) const;

    RowsView &m_view;
    QFrame *m_mark; // outlines the target folder
    std::optional<QPoint> m_pressed; // position of a mouse press on a row
};

} // namespace mdash::console
