#pragma once

#include "api/content.h"

#include <QObject>
#include <QPoint>

class QDropEvent;
class QFrame;
class QMouseEvent;

namespace mdash::console {

class RowsView;

/// Lets the selected rows of a tree of ContentHits be dragged onto its folders, and files, too. A dashboard stands for its folder, the
/// space below the rows for the top.
class TreeDragging final : public QObject
{
    Q_OBJECT

public:
    /// Of a drag of the selection; it has no data.
    static constexpr QLatin1StringView format{"application/x-mdash-selection"};

    explicit TreeDragging(RowsView &view);

    /// Empty unless all that is dragged is files of this machine.
    [[nodiscard]] static QStringList filesOf(const QDropEvent &event);

Q_SIGNALS:
    void selectionDropped(const QString &folderUid);
    void filesDropped(const QStringList &paths, const QString &folderUid);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool onMove(const QMouseEvent &event);
    void onDrag(QDropEvent &event);
    [[nodiscard]] bool takesSelection(const QModelIndex &folder) const;

    RowsView &m_view;
    QFrame *m_mark; // around the folder that would take it
    std::optional<QPoint> m_pressed; // on a row
};

} // namespace mdash::console
