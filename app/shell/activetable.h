#pragma once

#include "shell/pagetabs.h"

#include <QPointer>

namespace mdash::console {

class RowsView;

/// Tracks the table of a window that last had the keyboard focus. On a newly shown page, this is the page's first table.
class ActiveTable final : public QObject
{
    Q_OBJECT

public:
    explicit ActiveTable(PageTabs &tabs);

    /// May be null.
    [[nodiscard]] RowsView *view() const;

Q_SIGNALS:
    /// Emitted when the table, the current row or the row's cells change.
    void changed();

private:
    void apply(RowsView *view);

    QPointer<RowsView> m_view;
    std::unique_ptr<QObject> m_connections;
};

} // namespace mdash::console
