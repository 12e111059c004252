#include "pages/access/rowacts.h"

#include "models/peoplerows.h"
#include "widgets/icons.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QMenu>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

RowActs::RowActs(RowsView &view, QWidget &page) : QToolBar(&page), m_view(view), m_page(page)
{
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setIconSize({16, 16});
    connect(&view, &RowsView::selectionMoved, this, &RowActs::follow);
}

void RowActs::place(QAction *action)
{
    addAction(action);
    if (auto *button = qobject_cast<QToolButton *>(widgetForAction(action))) {
        button->setFocusPolicy(Qt::TabFocus);
        button->setPopupMode(QToolButton::InstantPopup);
    }
}

QAction *RowActs::make(const QString &iconName, const QString &text, Test isPossible, std::function<void(const QVariantList &)> run)
{
    QAction *action = m_page.addAction(icon(iconName), text, this, [this, act = std::move(run)] { act(m_view.selectedValues()); });
    action->setEnabled(isPossible({}));
    m_tests.emplace_back(action, std::move(isPossible));
    return action;
}

QAction *RowActs::planning(const QString &iconName, const QString &text, const std::function<MaybeChange(const QVariant &)> &changeOf)
{
    const auto changesAny = [changeOf](const QVariantList &rows) {
        return std::ranges::any_of(rows, [&changeOf](const QVariant &row) { return changeOf(row).has_value(); });
    };
    return changesCluster(make(iconName, text, changesAny, [this, changeOf](const QVariantList &rows) {
        AccessChanges changes;
        for (const QVariant &row : rows) {
            if (MaybeChange change = changeOf(row))
                changes.push_back(std::move(*change));
        }
        Q_EMIT planned(changes);
    }));
}

void RowActs::placeRoles(const QString &text, const std::function<MaybeChange(const QVariant &, const QString &)> &changeOf)
{
    auto *menu = new QMenu(this);
    for (const QString &role : organisationRoles()) {
        menu->addAction(planning(u"shield-check"_s, tr("%1: %2").arg(text, roleText(role)),
                                 [changeOf, role](const QVariant &row) { return changeOf(row, role); }));
    }
    auto *action = changesCluster(new QAction(icon(u"shield-check"_s), text, this));
    action->setMenu(menu);
    action->setEnabled(false);
    m_tests.emplace_back(action, [](const QVariantList &rows) { return !rows.isEmpty(); });
    place(action);
}

void RowActs::follow()
{
    const QVariantList rows = m_view.selectedValues();
    for (const auto &[action, isPossible] : m_tests)
        action->setEnabled(isPossible(rows));
}

} // namespace mdash::console

#include "moc_rowacts.cpp"
