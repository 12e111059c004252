#include "pages/alerting/routing/routingactions.h"

#include "api/alerting/alertrules.h"
#include "pages/alerting/common/alertingnotice.h"
#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "widgets/actionbar.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/page.h"

#include <QLabel>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

bool losesSecrets(const RoutingChange &deletion)
{
    return std::ranges::any_of(deletion.before[integrationsKey].elements(),
                               [](const JsonTree &each) { return !each["secureFields"].members().empty(); });
}

} // namespace

RoutingActions::RoutingActions(Kind kind, ClusterClient &client, Jobs &jobs, const JsonTree &document, RoutingEditor &editor, QWidget *page)
    : QWidget(page), m_kind(std::move(kind)), m_client(client), m_jobs(jobs), m_document(document), m_row(new QWidget(this)),
      m_note(new Banner(this)), m_notice(new AlertingNotice(this)),
      m_create(changesCluster(page->addAction(icon(u"plus"_s), m_kind.create))),
      m_edit(changesCluster(page->addAction(icon(u"pencil"_s), m_kind.edit))),
      m_delete(changesCluster(page->addAction(icon(u"trash-2"_s), m_kind.remove)))
{
    for (QAction *action : {m_create, m_edit, m_delete})
        needsPermission(action, u"alert.notifications:write"_s);
    m_edit->setIconText(tr("Edit"));
    m_delete->setIconText(tr("Delete…"));
    auto *row = new QHBoxLayout(m_row);
    row->setContentsMargins({});
    row->addWidget(alertingHeading(m_kind.heading, this), 1);
    auto *bar = new ActionBar(this);
    bar->add(m_edit);
    bar->add(destructive(m_delete));
    row->addWidget(bar);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_row);
    layout->addWidget(m_note);
    layout->addWidget(m_notice);
    connect(m_create, &QAction::triggered, &editor,
            [this, &editor] { editor.open(m_kind.create, {m_kind.kind, {}, m_kind.blank()}, m_kind.fill); });
    connect(m_edit, &QAction::triggered, &editor, [this, &editor] {
        const JsonTree part = routingPart(m_document, m_kind.kind, m_selected.value(0));
        editor.open(m_kind.edit, {m_kind.kind, part, part}, m_kind.fill);
    });
    for (const QAction *action : {m_create, m_edit})
        connect(action, &QAction::triggered, m_notice, &QWidget::hide);
    connect(m_delete, &QAction::triggered, this, [this] { fetchRules(m_selected, 0, {}); });
    setSelected({});
}

QWidget *RoutingActions::around(QWidget *list)
{
    static_cast<QVBoxLayout *>(layout())->insertWidget(1, list, 1);
    return this;
}

void RoutingActions::attachTo(RowsView &view)
{
    view.addRowAction(m_edit);
    view.addRowAction(m_delete);
    view.setDefaultAction(m_edit);
}

void RoutingActions::attachTo(RowsView &view, FilterBar &bar)
{
    delete std::exchange(m_row, nullptr);
    bar.add(m_edit);
    bar.add(m_delete);
    view.setDefaultAction(m_edit);
}

void RoutingActions::setSelected(const QStringList &names)
{
    m_selected.clear();
    QString fixedName, reason;
    for (const QString &name : names) {
        const JsonTree part = routingPart(m_document, m_kind.kind, name);
        if (!part.isNull())
            m_selected.append(name);
        if (const QString fixed = routingReadOnlyReason(part); !fixed.isEmpty())
            std::tie(fixedName, reason) = std::pair(name, fixed);
    }
    reason.isEmpty() ? m_note->clear() : m_note->showMessage(State::Info, fixedName + u':', reason);
    m_create->setEnabled(!m_document.isNull());
    m_edit->setEnabled(m_selected.size() == 1 && reason.isEmpty());
    m_delete->setEnabled(!m_selected.isEmpty() && reason.isEmpty());
}

/// Rules can reference contact points directly. Rules that this lookup misses, and rules that use a mute timing, are listed in the server's
/// error.
void RoutingActions::fetchRules(const QStringList &names, qsizetype next, const QStringList &users)
{
    if (m_kind.kind != RoutingKind::ContactPoint || next == names.size())
        return confirmDelete(names, users);
    const ApiCall call{.path = u"/api/alerting/rules?limit=10&receiver="_s + inAlertingPath(names.at(next))};
    m_client.fetch<RuleListPage>(call, this, [this, names, next, users](const Result<RuleListPage> &page) {
        if (!page)
            return m_notice->showMessage(
                State::Down,
                tr("Nothing was deleted, because the rules that use %1 could not be listed: %2").arg(names.at(next), page.error().detail));
        QStringList all = users;
        for (const RuleListEntry &rule : page->rules)
            all.append(tr("the rule %1").arg(rule.title));
        fetchRules(names, next + 1, all);
    });
}

void RoutingActions::confirmDelete(const QStringList &names, const QStringList &users)
{
    std::vector<RoutingChange> changes;
    JsonTree after = m_document; // references from parts that are also deleted do not count
    for (const QString &name : names)
        applyRoutingChange(after, changes.emplace_back(RoutingChange{m_kind.kind, routingPart(m_document, m_kind.kind, name), {}}));
    const bool isTemplate = m_kind.kind == RoutingKind::Template;
    QStringList all;
    for (const QString &name : names)
        all += routingUsers(isTemplate ? m_document : after, m_kind.kind, name);
    all += users;
    all.removeDuplicates();
    if (!all.isEmpty() && !isTemplate)
        return m_notice->showMessage(
            State::Warning, tr("%1 cannot be deleted, because it is used by: %2.").arg(firstOfAll(names), firstOfAll(all, u"; "_s)));
    QString impact = all.isEmpty() ? tr("No use of it was found.")
                                   : tr("Templates that call it will fail. It is used by: %1.").arg(firstOfAll(all, u"; "_s));
    if (std::ranges::any_of(changes, losesSecrets))
        impact += u'\n' + tr("Its secrets are deleted too, so you cannot undo this.");
    m_notice->confirmDestructive(tr("Delete %1?").arg(firstOfAll(names)), impact, tr("Delete"), nameToConfirm(names),
                                 [this, names, changes] { remove(names, changes); });
}

void RoutingActions::remove(const QStringList &names, const std::vector<RoutingChange> &changes)
{
    store(tr("Delete %1").arg(firstOfAll(names)), changes, [this, names, changes] {
        std::vector<RoutingChange> back = changes;
        for (RoutingChange &change : back)
            std::swap(change.before, change.after);
        const QString undo = std::ranges::any_of(changes, losesSecrets) ? QString() : tr("Undo");
        m_notice->showMessage(State::Info, tr("Deleted: %1.").arg(firstOfAll(names)), undo,
                              [this, names, back] { store(tr("Restore %1").arg(firstOfAll(names)), back, [] {}); });
    });
}

void RoutingActions::store(const QString &title, const std::vector<RoutingChange> &changes, const std::function<void()> &then)
{
    saveRouting(m_client, m_jobs, this, title, changes, [this, then](const Result<void> &result, const auto &) {
        result ? then() : m_notice->showMessage(State::Down, result.error().detail);
        Q_EMIT changed();
    });
}

} // namespace mdash::console

#include "moc_routingactions.cpp"
