#include "pages/alerting/policies/policytree.h"

#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/policies/policyrows.h"
#include "widgets/actionbar.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QLabel>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

qint64 policiesBelow(const JsonTree &policy)
{
    qint64 count = 0;
    for (const JsonTree &child : policy["routes"].elements())
        count += 1 + policiesBelow(child);
    return count;
}

PolicyPath pathAbove(const PolicyPath &path)
{
    return path.empty() ? path : PolicyPath(path.begin(), path.end() - 1);
}

} // namespace

PolicyTree::PolicyTree(const JsonTree &document, RoutingEditor &editor, QWidget *page)
    : QWidget(page), m_document(document), m_editor(editor), m_rows(policyColumns()), m_note(new Banner(this)),
      m_notice(new AlertingNotice(this)), m_view(alertingTable(m_rows, tr("Policies"), 0, {}, this))
{
    m_view->setRootIsDecorated(true);
    m_view->setSortingEnabled(false); // the order of policies determines routing
    m_view->setExpandsOnDoubleClick(false);
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(createActions(*page));
    layout->addWidget(m_note);
    layout->addWidget(m_notice);
    layout->addWidget(m_view, 1);
    connect(&m_view->rows(), &QAbstractItemModel::rowsInserted, this, [this](const QModelIndex &above, int first, int last) {
        m_view->expand(above);
        for (int row = first; row <= last; ++row)
            m_view->expandRecursively(m_view->rows().index(row, 0, above));
    });
    m_view->setDefaultAction(m_edit);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        m_notice->hide();
        enableActions();
        if (m_editor.edits(RoutingKind::Policies))
            m_editor.refill();
    });
    enableActions();
}

QLayout *PolicyTree::createActions(QWidget &page)
{
    const auto makeAction = [&](const QString &iconName, const QString &text, const QString &shortText, const std::function<void()> &run) {
        QAction *action = page.addAction(iconName.isEmpty() ? QIcon() : icon(iconName), text, this, run);
        action->setIconText(shortText);
        return action;
    };
    m_add = changesCluster(makeAction(u"plus"_s, tr("New policy"), tr("New policy"), [this] { add(); }));
    m_addTree = changesCluster(makeAction(u"plus"_s, tr("New policy tree"), tr("New tree"), [this] { addTree(); }));
    m_edit = changesCluster(makeAction(u"pencil"_s, tr("Edit policy"), tr("Edit"), [this] { begin() ? m_editor.focusForm() : void(); }));
    m_up = changesCluster(makeAction(u"chevron-up"_s, tr("Move policy up"), tr("Up"), [this] { shift(-1); }));
    m_down = changesCluster(makeAction(u"chevron-down"_s, tr("Move policy down"), tr("Down"), [this] { shift(1); }));
    m_delete = changesCluster(makeAction(u"trash-2"_s, tr("Delete policy…"), tr("Delete…"), [this] { confirmDelete(); }));
    m_add->setToolTip(tr("Add a policy below the selected one"));
    m_up->setShortcut(Qt::ALT | Qt::Key_Up);
    m_down->setShortcut(Qt::ALT | Qt::Key_Down);
    QAction *point = makeAction(u"mail"_s, tr("Go to contact point"), tr("Contact point"),
                                [this] { Q_EMIT contactPointRequested(m_view->selectedValues().value(0).toString()); });
    point->setEnabled(false);
    connect(m_view, &RowsView::selectionMoved, point, [this, point] { point->setEnabled(m_view->selectionModel()->hasSelection()); });
    m_view->addRowAction(m_add);
    auto *bar = new ActionBar(this);
    for (QAction *action : {m_edit, m_up, m_down, destructive(m_delete), point, m_addTree}) {
        bar->add(action);
        m_view->addRowAction(action);
    }
    for (QAction *action : {m_add, m_addTree, m_edit, m_up, m_down, m_delete})
        needsPermission(action, u"alert.notifications:write"_s);
    auto *row = new QHBoxLayout;
    row->addWidget(hintLabel(tr("Values in parentheses are inherited."), this), 1);
    row->addWidget(bar);
    return row;
}

JsonTree PolicyTree::tree() const
{
    return m_editor.edits(RoutingKind::Policies) ? m_editor.draft() : routingPart(m_document, RoutingKind::Policies);
}

void PolicyTree::showTree(const RoutePreview &taken)
{
    const JsonTree root = tree();
    if (const auto listed = readResponse<ListedPolicy>(root.json()); listed && !root.isNull())
        m_rows.setRows(policyRows(*listed, taken));
    const QString note =
        m_editor.edits(RoutingKind::Policies) ? tr("This is a draft. It takes effect when you save it.") : routingReadOnlyReason(root);
    note.isEmpty() ? m_note->clear() : m_note->showMessage(State::Info, {}, note);
    enableActions();
}

PolicyPath PolicyTree::selected() const
{
    return policyPathOf(m_view->selectedKeys().value(0));
}

void PolicyTree::enableActions()
{
    JsonTree root = tree();
    const PolicyPath path = selected();
    const auto treeName = path.empty() ? std::nullopt : treeNameOf(policyAt(root, {path.front()}));
    const bool isProvisioned =
        treeName ? m_document["tree_provenances"].has(treeName->toStdString()) : !routingReadOnlyReason(root).isEmpty();
    m_addTree->setEnabled(!root.isNull() && !m_editor.isSaving());
    const bool mayChange = !root.isNull() && !isProvisioned && !m_editor.isSaving();
    const bool isMovable = mayChange && path.size() > (treeName ? 1 : 0);
    m_add->setEnabled(mayChange);
    m_edit->setEnabled(mayChange);
    m_delete->setEnabled(mayChange && !path.empty());
    m_up->setEnabled(isMovable && path.back() > 0);
    m_down->setEnabled(isMovable && path.back() + 1 < std::ssize(policyAt(root, pathAbove(path))["routes"].elements()));
}

bool PolicyTree::begin()
{
    Q_EMIT editing();
    if (m_editor.edits(RoutingKind::Policies))
        return true;
    if (m_view->selectedKeys().isEmpty())
        m_view->selectKey(policyKeyOf({}));
    const auto fill = [this](RoutingForm &form, const JsonTree &draft) { fillPolicy(form, draft, selected(), m_document); };
    return m_editor.open(tr("Edit policies"), {RoutingKind::Policies, tree(), tree()}, fill);
}

void PolicyTree::changeBelow(const PolicyPath &above, const std::function<void(JsonTree::Array &)> &change, const PolicyPath &next)
{
    if (!begin())
        return;
    m_editor.reshape([&](JsonTree &root) {
        JsonTree &policy = policyAt(root, above);
        JsonTree routes = policy["routes"];
        change(routes.writableElements());
        setOrSkip(policy, "routes", routes);
    });
    m_view->selectKey(policyKeyOf(next));
    m_view->setFocus();
}

void PolicyTree::add()
{
    JsonTree root = tree();
    PolicyPath created = selected();
    created.push_back(std::ssize(policyAt(root, created)["routes"].elements()));
    changeBelow(selected(), [](JsonTree::Array &routes) { routes.push_back(JsonTree::object()); }, created);
    m_editor.focusForm();
}

void PolicyTree::addTree()
{
    JsonTree created = JsonTree::object({{"receiver", tree()["receiver"]}});
    setTreeName(created, {});
    changeBelow({}, [&](JsonTree::Array &routes) { routes.insert(routes.begin(), created); }, {0});
    m_editor.focusForm();
}

void PolicyTree::shift(int by)
{
    const PolicyPath from = selected();
    if (from.empty())
        return;
    PolicyPath to = pathAbove(from);
    to.push_back(from.back() + by);
    const auto swap = [&](JsonTree::Array &routes) { std::iter_swap(routes.begin() + from.back(), routes.begin() + to.back()); };
    changeBelow(pathAbove(from), swap, to);
}

void PolicyTree::confirmDelete()
{
    JsonTree root = tree();
    const PolicyPath path = selected(), above = pathAbove(path);
    if (path.empty())
        return;
    const JsonTree policy = policyAt(root, path);
    const QString title = policyTitle(policy, false);
    QStringList impact{tr("Its alerts will go to another matching policy, or else to %1.")
                           .arg(m_rows.find(policyKeyOf(above)).data(KeyedModel::ValueRole).toString())};
    if (const qint64 count = policiesBelow(policy); count > 0)
        impact.append(tr("Child policies that are also deleted: %1.").arg(count));
    m_notice->confirmDestructive(
        tr("Delete the policy %1?").arg(title), impact.join(u'\n'), tr("Delete"), title, [this, path, above, policy] {
            if (JsonTree now = tree(); policyAt(now, path) != policy) // the path now refers to a different policy
                return m_notice->showMessage(State::Warning, tr("The policy tree has changed in the meantime, so nothing was deleted."));
            changeBelow(above, [&path](JsonTree::Array &routes) { routes.erase(routes.begin() + path.back()); }, above);
        });
}

} // namespace mdash::console

#include "moc_policytree.cpp"
