#pragma once

#include <QWidget>

class QCheckBox;
class QPlainTextEdit;

namespace mdash::console {

/// A line diff, side by side or unified.
class DiffLines final : public QWidget
{
    Q_OBJECT

public:
    explicit DiffLines(QWidget *parent);

    /// @p lines is the output of lineDiff().
    void setLines(const QString &lines);

protected:
    void changeEvent(QEvent *event) override;

private:
    void showLines();

    QPlainTextEdit *m_left, *m_right; // in unified mode, the left one shows all lines
    QCheckBox *m_isSideBySide;
    QString m_lines;
};

} // namespace mdash::console
