#include "pages/access/rowactions.h"

#include "models/peoplerows.h"
#include "widgets/icons.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QMenu>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

QAction *writing(QAction *action, const QString &permission)
{
    return needsPermission(changesCluster(action), permission);
}

RowActions::RowActions(RowsView &view, QWidget &page, std::function<void(QAction *)> place)
    : QObject(&page), m_view(view), m_page(page), m_place(std::move(place))
{
    connect(&view, &RowsView::selectionMoved, this, &RowActions::follow);
}

QAction *RowActions::place(QAction *action)
{
    m_place(action);
    return action;
}

QAction *RowActions::create(const QString &iconName, const QString &text, Test isPossible, std::function<void(const QVariantList &)> run)
{
    QAction *action =
        m_page.addAction(icon(iconName), text, this, [this, callback = std::move(run)] { callback(m_view.selectedValues()); });
    action->setEnabled(isPossible({}));
    m_tests.emplace_back(action, std::move(isPossible));
    return action;
}

QAction *RowActions::changing(const QString &iconName, const QString &text, const QString &permission,
                              const std::function<MaybeChange(const QVariant &)> &changeOf)
{
    const auto changesAny = [changeOf](const QVariantList &rows) {
        return std::ranges::any_of(rows, [&changeOf](const QVariant &row) { return changeOf(row).has_value(); });
    };
    const auto request = [this, changeOf](const QVariantList &rows) {
        AccessChanges changes;
        for (const QVariant &row : rows) {
            if (MaybeChange change = changeOf(row))
                changes.push_back(std::move(*change));
        }
        Q_EMIT requested(changes);
    };
    return writing(create(iconName, text, changesAny, request), permission);
}

void RowActions::placeRoles(const QString &text, const QString &permission,
                            const std::function<MaybeChange(const QVariant &, const QString &)> &changeOf)
{
    auto *menu = new QMenu(&m_page);
    for (const QString &role : organisationRoles()) {
        menu->addAction(changing(u"shield-check"_s, tr("%1: %2").arg(text, roleText(role)), permission,
                                 [changeOf, role](const QVariant &row) { return changeOf(row, role); }));
    }
    auto *action = writing(new QAction(icon(u"shield-check"_s), text, this), permission);
    action->setMenu(menu);
    action->setEnabled(false);
    m_tests.emplace_back(action, [menu](const QVariantList &) { return std::ranges::any_of(menu->actions(), &QAction::isEnabled); });
    place(action);
}

void RowActions::follow()
{
    const QVariantList rows = m_view.selectedValues();
    for (const auto &[action, isPossible] : m_tests)
        action->setEnabled(isPossible(rows));
}

} // namespace mdash::console

#include "moc_rowactions.cpp"
