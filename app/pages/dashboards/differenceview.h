#pragma once

#include "models/keyedmodel.h"

#include <QSplitter>

class QPlainTextEdit;

namespace mdash::console {

class RowsView;

/// How two dashboards differ: panel by panel, and the lines of the one that is selected.
class DifferenceView final : public QSplitter
{
    Q_OBJECT

public:
    explicit DifferenceView(QWidget *parent);

    void compare(std::string before, std::string after);
    /// Instead of a difference.
    void say(const QString &sentence);

protected:
    void changeEvent(QEvent *event) override;

private:
    void showLines();

    KeyedModel m_changes;
    RowsView *m_view;
    QPlainTextEdit *m_lines;
    int m_question = 0; // the newest; results of older ones are dropped
};

} // namespace mdash::console
