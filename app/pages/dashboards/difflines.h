#pragma once

#include <QWidget>

class QCheckBox;
class QPlainTextEdit;

namespace mdash::console {

/// The lines of a difference, side by side or one below the other.
class DifferenceLines final : public QWidget
{
    Q_OBJECT

public:
    explicit DifferenceLines(QWidget *parent);

    /// Of lineDifference().
    void setLines(const QString &lines);

protected:
    void changeEvent(QEvent *event) override;

private:
    void showLines();

    QPlainTextEdit *m_left, *m_right; // the left one has all lines unless they are side by side
    QCheckBox *m_isSideBySide;
    QString m_lines;
};

} // namespace mdash::console
