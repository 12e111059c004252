#pragma once

#include "shell/tableinuse.h"

#include <QDockWidget>

class QPushButton;
class QTextEdit;

namespace mdash::console {

/// All cells and tips of the current row of the table in use, whole, also those of hidden columns.
class Inspector final : public QDockWidget
{
    Q_OBJECT

public:
    Inspector(const TableInUse &table, QWidget *parent);

protected:
    void showEvent(QShowEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void follow();
    void display(const QString &html, bool isSameRow);

    QPointer<const TableInUse> m_table;
    QTextEdit *m_text;
    QPushButton *m_copy;
    QString m_key, m_html, m_plain;
};

} // namespace mdash::console
