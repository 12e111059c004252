#pragma once

#include "shell/activetable.h"

#include <QDockWidget>

class QPushButton;
class QTextEdit;

namespace mdash::console {

/// Shows the full text and tooltip of every cell in the active table's current row, including hidden columns.
class Inspector final : public QDockWidget
{
    Q_OBJECT

public:
    Inspector(const ActiveTable &table, QWidget *parent);

protected:
    void showEvent(QShowEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void follow();
    void display(const QString &html, bool isSameRow);

    QPointer<const ActiveTable> m_table;
    QTextEdit *m_text;
    QPushButton *m_copy;
    QString m_key, m_html, m_plain;
};

} // namespace mdash::console
