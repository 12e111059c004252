#pragma once

#include "pages/access/accesschange.h"

class QAction;
class QWidget;

namespace mdash::console {

class RowsView;

/// What can be done with the selected rows of a view. An act is enabled while it would do something.
class RowActs final : public QObject
{
    Q_OBJECT

public:
    /// @p page gets the actions; @p place gives one its button.
    RowActs(RowsView &view, QWidget &page, std::function<void(QAction *)> place);

    QAction *place(QAction *action);
    /// Requests a change for each selected row that needs one.
    template<class Value, class ChangeOf>
    QAction *forEach(const QString &iconName, const QString &text, const QString &permission, ChangeOf changeOf)
    {
        return place(
            changing(iconName, text, permission, [changeOf](const QVariant &row) -> MaybeChange { return changeOf(row.value<Value>()); }));
    }
    /// The same with a menu of the roles of an organisation.
    template<class Value, class ChangeOf>
    void forEachWithRole(const QString &text, const QString &permission, ChangeOf changeOf)
    {
        placeRoles(text, permission,
                   [changeOf](const QVariant &row, const QString &role) -> MaybeChange { return changeOf(row.value<Value>(), role); });
    }
    /// An act on exactly one row, to be placed here or elsewhere.
    template<class Value, class Run>
    QAction *ofOne(const QString &iconName, const QString &text, Run run)
    {
        return make(
            iconName, text, [](const QVariantList &rows) { return rows.size() == 1; },
            [run](const QVariantList &rows) { run(rows.value(0).value<Value>()); });
    }
    using Test = std::function<bool(const QVariantList &)>;
    QAction *make(const QString &iconName, const QString &text, Test isPossible, std::function<void(const QVariantList &)> run);

    /// After what the rows stand for has changed.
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

/// Marks @p action as one that changes the cluster and needs @p permission.
QAction *writing(QAction *action, const QString &permission);

} // namespace mdash::console
