#pragma once

#include "widgets/card.h"
#include "widgets/factlist.h"

class QScrollArea;
class QSplitter;

namespace mdash::console {

class ActionBar;

/// Shows the selected row of a list: title, facts and the page's own widgets. It scrolls, and never enlarges the window.
class DetailPane final : public Card
{
    Q_OBJECT

public:
    /// @p emptyText is shown while nothing is selected, except in listAndDetail().
    explicit DetailPane(QString emptyText, QWidget *parent = nullptr);

    void setDetail(const QString &title, const std::vector<Fact> &facts);
    void clear();
    /// Adds a button below the title.
    void addDetailAction(QAction *action);
    void addAboveFacts(QWidget *widget);
    /// Adds @p widget below the facts. A widget with @p stretch takes the remaining height.
    void addSection(QWidget *widget, int stretch = 0);
    /// Adds a section with a heading.
    void addSection(const QString &heading, QWidget *widget, int stretch = 0);

    [[nodiscard]] QSize sizeHint() const override { return {360, 200}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {260, 100}; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QString m_emptyText;
    QScrollArea *m_area;
    QVBoxLayout *m_content;
    Heading *m_title;
    ActionBar *m_actions;
    FactList *m_facts;
};

/// Creates a splitter with @p list in the left two thirds and @p detail on the right. @p detail is a DetailPane, or contains one
/// beside forms. It is hidden while it would show only an empty pane.
[[nodiscard]] QSplitter *listAndDetail(QWidget *list, QWidget *detail);

} // namespace mdash::console
