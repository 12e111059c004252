#pragma once

#include "shell/trackedbadge.h"

#include <QTreeWidget>

namespace mdash::console {

/// The sidebar that lists the pages under their headings, each with its badge.
class Navigation final : public QTreeWidget
{
    Q_OBJECT

public:
    explicit Navigation(QWidget *parent = nullptr);

    /// Pages can be added in any order. @p rank is the page's position in the list.
    void add(const PagePlacement &place, int rank);
    void setBadge(const QString &id, const Badge &badge);
    void forgetBadges();
    void expectBadge(const QString &id);
    void markBadgeStale(const QString &id);
    /// While the connection is lost or refreshing is paused, badges are drawn as unknown. Call this regularly, because it also updates
    /// their ages.
    void setOutdated(bool isOutdated);
    /// Disables the page, with @p reason as its tooltip. An empty reason enables it.
    void setForbidden(const QString &id, const QString &reason);
    void setCurrent(const QString &id);

    [[nodiscard]] QSize sizeHint() const override { return {std::max(228, 33 * fontMetrics().averageCharWidth()), 400}; }

Q_SIGNALS:
    void chosen(const QString &id);
    /// The user pressed Enter on the current page.
    void pageEntered();
    /// Emitted when the user clicks a badge that has a filter, or presses Enter on its page.
    void badgeChosen(const QString &id, const QString &filter);

protected:
    void focusInEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] QTreeWidgetItem *find(const QString &id) const;
    void placeHeadings();
    [[nodiscard]] QString badgeSourceOf(const QString &entry) const;
    void drawBadge(const QString &page);
    void chooseBadge(const QTreeWidgetItem *item);

    QHash<QString, TrackedBadge> m_tracked; // by page id
    QHash<QString, Badge> m_badges; // as currently drawn
    qint64 m_outdatedSince = 0; // epoch ms; 0 while up to date
    QMap<QString, QString> m_entryOfSection; // by page id
    bool m_isFollowing = false; // set during changes that the user did not make
};

} // namespace mdash::console
