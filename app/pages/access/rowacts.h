#pragma once

#include "pages/access/accesschange.h"

#include <QToolBar>

namespace mdash::console {

class RowsView;

/// What can be done with the selected rows of a view. An act is enabled while it would do something.
class RowActs final : public QToolBar
{
    Q_OBJECT

public:
    /// @p page gets the actions.
    RowActs(RowsView &view, QWidget &page);

    void place(QAction *action);
    /// Plans a change for each selected row that needs one.
    template<class Value, class ChangeOf>
    void forEach(const QString &iconName, const QString &text, ChangeOf changeOf)
    {
        place(planning(iconName, text, [changeOf](const QVariant &row) -> MaybeChange { return changeOf(row.value<Value>()); }));
    }
    /// The same with a menu of the roles of an organisation.
    template<class Value, class ChangeOf>
    void forEachWithRole(const QString &text, ChangeOf changeOf)
    {
        placeRoles(text,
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
    void planned(const mdash::console::AccessChanges &changes);

private:
    QAction *planning(const QString &iconName, const QString &text, const std::function<MaybeChange(const QVariant &)> &changeOf);
    void placeRoles(const QString &text, const std::function<MaybeChange(const QVariant &, const QString &)> &changeOf);

    RowsView &m_view;
    QWidget &m_page;
    std::vector<std::pair<QAction *, Test>> m_tests;
};

} // namespace mdash::console
