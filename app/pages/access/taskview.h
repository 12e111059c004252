#pragma once

#include <QWidget>

class QVBoxLayout;

namespace mdash::console {

class ActionBar;
class Heading;

/// Takes the place of an access page's list for a task that needs the whole page. It must contain a RowsView and its FilterBar. Esc closes
/// it.
class TaskView : public QWidget
{
    Q_OBJECT

public:
    explicit TaskView(QWidget *parent);

    /// Called while the view is open, after the page has applied changes.
    virtual void reload() = 0;

Q_SIGNALS:
    void opened();
    void closed();

protected:
    void present(const QString &title);
    /// Adds a button beside the title.
    QAction *addButton(const QString &iconName, const QString &text, const std::function<void()> &run);
    [[nodiscard]] QVBoxLayout &body() const { return *m_body; }
    void keyPressEvent(QKeyEvent *event) override;

private:
    QVBoxLayout *m_body;
    Heading *m_title;
    ActionBar *m_buttons;
};

} // namespace mdash::console
