#pragma once

#include "api/alerting/alertbacktest.h"
#include "pages/alerting/policies/policyform.h"
#include "pages/alerting/routing/routingeditor.h"

#include <QAction>

namespace mdash::console {

class Banner;
class RowsView;

/// The policy tree and its edit actions. All edits go into one draft, which is shown instead of the stored tree while it exists.
class PolicyTree final : public QWidget
{
    Q_OBJECT

public:
    /// The actions are added to @p page. @p document refers to the page's latest routing document.
    PolicyTree(const JsonTree &document, RoutingEditor &editor, QWidget *page);

    /// For Page::addPageAction().
    [[nodiscard]] QAction *newAction() const { return m_add; }
    /// Returns the draft if there is one, otherwise the stored tree.
    [[nodiscard]] JsonTree tree() const;
    /// Redraws tree() and marks the policies in @p taken.
    void showTree(const RoutePreview &taken);

Q_SIGNALS:
    void contactPointRequested(const QString &name);
    /// Emitted when an action starts or changes the draft.
    void editing();

private:
    [[nodiscard]] QLayout *createActions(QWidget &page);
    void enableActions();
    [[nodiscard]] PolicyPath selected() const;
    /// Opens the policy draft. Returns false if the editor has another unsaved draft.
    bool begin();
    /// Applies @p change to the direct children of @p above, then selects the policy at @p next.
    void changeBelow(const PolicyPath &above, const std::function<void(JsonTree::Array &)> &change, const PolicyPath &next);
    void add();
    void addTree();
    void shift(int by);
    void confirmDelete();

    const JsonTree &m_document;
    RoutingEditor &m_editor;
    KeyedModel m_rows;
    Banner *m_note;
    AlertingNotice *m_notice;
    RowsView *m_view;
    QAction *m_add = nullptr, *m_addTree = nullptr, *m_edit = nullptr, *m_up = nullptr, *m_down = nullptr, *m_delete = nullptr;
};

} // namespace mdash::console
