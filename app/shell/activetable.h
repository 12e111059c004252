#pragma once

#include "shell/pagetabs.h"

#include <QPointer>

namespace mdash::console {

class RowsView;

/// The table of a window that had the keyboard last; on a page that was just shown, its first one.
class TableInUse final : public QObject
{
    Q_OBJECT

public:
    explicit TableInUse(PageTabs &tabs);

    /// May be null.
    [[nodiscard]] RowsView *view() const;

Q_SIGNALS:
    /// It is another table or row, or the cells of the row have changed.
    void changed();
    void inspectionWanted();

private:
    void take(RowsView *view);

    QPointer<RowsView> m_view;
    std::unique_ptr<QObject> m_connections;
};

} // namespace mdash::console
