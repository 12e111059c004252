#pragma once

#include <QWidget>

class QHBoxLayout;
class QLabel;
class QLineEdit;

namespace mdash::console {

class RowsView;

/// Filters a view while one types (`role:admin -name:kim ana`), says how many rows match, and has room for the acts on them. Ctrl+F
/// goes to it, Esc clears it.
class FilterBar final : public QWidget
{
    Q_OBJECT

public:
    FilterBar(RowsView &view, const QString &hint, QWidget *parent = nullptr);

    /// A button at the right; the action also gets into the menus of @p parentWidget() by its owner.
    void add(QAction *action);
    [[nodiscard]] QString text() const;
    void setText(const QString &text);
    [[nodiscard]] const RowsView &view() const { return m_view; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void count();

    RowsView &m_view;
    QHBoxLayout *m_layout;
    QLineEdit *m_field;
    QLabel *m_count;
};

} // namespace mdash::console
