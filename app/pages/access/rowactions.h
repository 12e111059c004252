#pragma once

#include "pages/access/accesschange.h"

class QAction;
class QWidget;

namespace mdash::console {

class RowsView;

/// Actions on the selected rows of a view. An action is enabled only while it would have an effect.
class RowActions final : public QObject
{
    Q_OBJECT

public:
    /// The actions are added to @p page. @p place creates the button for an action.
    RowActions(RowsView &view, QWidget &page, std::function<void(QAction *)> place);

    QAction *place(QAction *action);
    /// Adds an action that requests a change for each selected row that needs one.
    template<class Value, class ChangeOf>
    QAction *forEach(const QString &iconName, const QString &text, const QString &permission, ChangeOf changeOf)
    {
        return place(
            changing(iconName, text, permission, [changeOf](const QVariant &row) -> MaybeChange { return changeOf(row.value<Value>()); }));
    }
    /// Like forEach(), with a menu of the organisation roles.
    template<class Value, class ChangeOf>
    void forEachWithRole(const QString &text, const QString &permission, ChangeOf changeOf)
    {
        placeRoles(text, permission,
                   [changeOf](const QVariant &row, const QString &role) -> MaybeChange { return changeOf(row.value<Value>(), role); });
    }
    /// Creates an action on exactly one row. The caller decides where to place it.
    template<class Value, class Run>
    QAction *ofOne(const QString &iconName, const QString &text, Run run)
    {
        return create(
            iconName, text, [](const QVariantList &rows) { return rows.size() == 1; },
            [run](const QVariantList &rows) { run(rows.value(0).value<Value>()); });
    }
    using Test = std::function<bool(const QVariantList &)>;
    QAction *create(const QString &iconName, const QString &text, Test isPossible, std::function<void(const QVariantList &)> run);

    /// Updates which actions are enabled. Call it after the row values change.
    void follow();

Q_SIGNALS:
    void requested(const mdash::console::AccessChanges &changes);

private:
    QAction *changing(const QString &iconName, const QString &text, const QString &permission,
                      const std::function<MaybeChange(const QVariant &)> &changeOf);
    void placeRoles(const QString &text, const QString &permission,
                    const std::function<MaybeChange(const QVariant &, const QString &)> &changeOf);

    RowsView &m_view;
    QWidget &m_page;
    std::function<void(QAction *)> m_place;
    std::vector<std::pair<QAction *, Test>> m_tests;
};

/// Marks @p action as a write to the cluster that requires @p permission.
QAction *writing(QAction *action, const QString &permission);

} // namespace mdash::console
