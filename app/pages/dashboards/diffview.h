#pragma once

#include "models/keyedmodel.h"

#include <QSplitter>

namespace mdash::console {

class DifferenceLines;
class RowsView;

/// How two dashboards differ: panel by panel, and the lines of the one that is selected.
class DifferenceView final : public QSplitter
{
    Q_OBJECT

public:
    explicit DifferenceView(QWidget *parent);

    void compare(std::string before, std::string after);
    /// Rows of a part, a word and what differs; each stands for its lines. What is selected stays, else it is the first.
    void list(const std::vector<Row> &rows);
    [[nodiscard]] RowsView &parts() { return *m_view; }
    /// Instead of a difference.
    void say(const QString &sentence);

private:
    KeyedModel m_changes;
    RowsView *m_view;
    DifferenceLines *m_lines;
    int m_question = 0; // the newest; results of older ones are dropped
};

} // namespace mdash::console
