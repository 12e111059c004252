#pragma once

#include <QWidget>

class QMenu;
class QToolButton;

namespace mdash::console {

class RowsView;

/// A right-aligned row of buttons. The last ones move into the "More" menu when the row is too narrow.
class ActionBar final : public QWidget
{
    Q_OBJECT

public:
    explicit ActionBar(QWidget *parent = nullptr);

    /// Does not take ownership.
    void add(QAction *action);
    /// For a bar that has only actions on the rows of @p view. It keeps its place meanwhile.
    void showOnlyWithSelection(const RowsView &view);
    [[nodiscard]] QList<QAction *> offered() const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    bool event(QEvent *event) override;

private:
    [[nodiscard]] QList<QToolButton *> wantedButtons() const;
    void arrange();

    QList<QToolButton *> m_buttons;
    QToolButton *m_more;
    QMenu *m_overflow;
};

} // namespace mdash::console
