#pragma once

#include "client/requestscope.h"
#include "models/keyedmodel.h"

#include <QSplitter>

namespace mdash::console {

class DiffLines;
class RowsView;

/// The differences between two dashboards by panel, with a line diff of the selected panel.
class DiffView final : public QSplitter
{
    Q_OBJECT

public:
    explicit DiffView(QWidget *parent);

    void compare(std::string before, std::string after);
    /// Each row has a part, a kind of change and a summary, and its value is the line diff. Keeps the selection, or else selects the first
    /// row.
    void list(const std::vector<Row> &rows);
    [[nodiscard]] RowsView &parts() { return *m_view; }
    /// Shows a message instead of a diff.
    void showMessage(const QString &message);

private:
    KeyedModel m_changes;
    RowsView *m_view;
    DiffLines *m_lines;
    RequestScope m_requests;
};

} // namespace mdash::console
