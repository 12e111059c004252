#pragma once

#include <QWidget>

class QLabel;
class QLineEdit;

namespace mdash::console {

class ActionBar;
class RowsView;

/// Filters a view as the user types (`role:admin -name:kim ana`), and shows the number of matching rows and the row actions. Ctrl+F focuses
/// the field, and Esc clears it.
class FilterBar final : public QWidget
{
    Q_OBJECT

public:
    FilterBar(RowsView &view, const QString &hint, QWidget *parent = nullptr);

    /// Adds an action for the selected rows, as a button on the right and as an entry in the view's context menu.
    void add(QAction *action);
    [[nodiscard]] ActionBar &actionBar() { return *m_actions; }
    /// For the second filter of a page: takes Ctrl+F while the focus is inside the parent widget, where the shortcut would be ambiguous.
    void takeFindKey() { parent()->installEventFilter(this); }
    /// Hides the empty field while the list has at most @p rows.
    void hideFieldUpTo(int rows);
    [[nodiscard]] QString text() const;
    void setText(const QString &text);
    [[nodiscard]] const RowsView &view() const { return m_view; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void count();

    RowsView &m_view;
    QLineEdit *m_field;
    QLabel *m_count;
    ActionBar *m_actions;
    int m_rowsWithoutField = -1;
};

} // namespace mdash::console
