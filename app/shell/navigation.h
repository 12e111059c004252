#pragma once

#include "widgets/page.h"

#include <QTreeWidget>

namespace mdash::console {

/// The pages at the left, under their headings, each with its badge.
class Navigation final : public QTreeWidget
{
    Q_OBJECT

public:
    explicit Navigation(QWidget *parent = nullptr);

    /// In any order; @p rank is its place among the pages.
    void add(const PagePlace &place, int rank);
    void setBadge(const QString &id, const Badge &badge);
    void setCurrent(const QString &id);

    [[nodiscard]] QSize sizeHint() const override { return {std::max(210, 30 * fontMetrics().averageCharWidth()), 400}; }

Q_SIGNALS:
    void chosen(const QString &id);
    /// By a click on a badge that has a filter, or by Enter on its page.
    void badgeChosen(const QString &id, const QString &filter);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    [[nodiscard]] QTreeWidgetItem *find(const QString &id) const;
    void placeHeadings();
    void chooseBadge(const QTreeWidgetItem *item);

    QHash<QString, Badge> m_badges; // by page
    bool m_isFollowing = false; // what changes now is no choice of a person
};

} // namespace mdash::console
