#include "pages/alerting/contactpoints/contactpointspage.h"

#include "pages/alerting/common/alertingpaths.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/sideform.h"
#include "pages/alerting/contactpoints/contactpointform.h"
#include "pages/alerting/contactpoints/templateform.h"
#include "pages/alerting/ha/deliverysummary.h"
#include "widgets/buttons.h"
#include "widgets/detailpane.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"

#include <QAction>
#include <QSplitter>
#include <QTabWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

ContactPointsPage::ContactPointsPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/contact-points"_s, tr("Contact points"), tr("Alerting"), u"mail"_s}, parent), m_client(client),
      m_rows(integrationColumns()), m_templates({{u"name"_s, tr("Name")}, {u"text"_s, tr("Text")}, {u"origin"_s, tr("Provisioned")}}),
      m_view(alertingTable(m_rows, tr("Contact points"), 0, tr("No contact points yet."), this)),
      m_templatesView(
          alertingTable(m_templates, tr("Templates"), 0, tr("No templates yet. A template defines text that integrations can use."), this)),
      m_editor(new RoutingEditor(client, jobs, this)),
      m_pointActions(new RoutingActions(pointKind(), client, jobs, m_document, *m_editor, this)),
      m_templateActions(new RoutingActions(templateKind(), client, jobs, m_document, *m_editor, this)),
      m_test(new ReceiverTestView(client, jobs, this)), m_tabs(alertingTabs(this)),
      m_detail(new DetailPane(tr("Select a contact point to see its delivery status."), this))
{
    m_tabs->addTab(createPointsTab(), tr("Contact points"));
    m_tabs->addTab(createTemplatesTab(), tr("Templates"));
    QBoxLayout &lists = besideEditor(body(), m_editor);
    lists.addWidget(m_tabs, 3);
    lists.addWidget(m_test, 2);
    m_test->hide();
    addPageAction(m_templateActions->newAction());
    addPageAction(primary(m_pointActions->newAction()));
    connectParts();
    onSelection();
}

QWidget *ContactPointsPage::createPointsTab()
{
    using From = ReceiverTestView::From;
    auto *bar = new FilterBar(*m_view, tr("Filter, such as type:webhook -result:delivered"), this);
    m_rowActions = {addAction(icon(u"send"_s), tr("Test"), this, [this] { m_test->test(selected(), From::OneNode); }),
                    addAction(icon(u"network"_s), tr("Test from each node"), this, [this] { m_test->test(selected(), From::EachNode); })};
    for (QAction *action : std::as_const(m_rowActions))
        bar->add(needsPermission(changesCluster(action), u"alert.notifications:write"_s));
    m_showProblems = addAction(icon(u"triangle-alert"_s), tr("Show problems"), this, [this] {
        const auto points = selected();
        Q_EMIT pageRequested(u"alerting/ha"_s, points.size() == 1 ? problemsOfPrefix + points.front().name : problemsObject);
    });
    m_detail->addDetailAction(m_showProblems);
    m_view->addRowAction(m_showProblems);
    m_pointActions->attachTo(*m_view, *bar);
    auto *tab = new QWidget(this);
    auto *layout = new QVBoxLayout(tab);
    layout->setContentsMargins(0, 10, 0, 0);
    layout->addWidget(bar);
    layout->addWidget(listAndDetail(m_view, detailOrForms(m_detail, {})), 1);
    layout->addWidget(m_pointActions);
    return tab;
}

QWidget *ContactPointsPage::createTemplatesTab()
{
    m_templateActions->attachTo(*m_templatesView);
    auto *tab = new QWidget(this);
    auto *layout = new QVBoxLayout(tab);
    layout->setContentsMargins(0, 10, 0, 0);
    layout->addWidget(m_templateActions->around(m_templatesView), 1);
    return tab;
}

RoutingActions::Kind ContactPointsPage::pointKind()
{
    const auto fill = [this](RoutingForm &form, const JsonTree &draft) {
        QStringList others = routingNames(m_document, RoutingKind::ContactPoint);
        others.removeAll(routingNameOf(draft));
        fillContactPoint(form, draft, {m_report.notifiers, others, [this](std::size_t integration) { testDraft(integration); }});
    };
    return {RoutingKind::ContactPoint,
            {}, // the tab title serves as the heading
            tr("New contact point"),
            tr("Edit the contact point"),
            tr("Delete the contact point…"),
            blankContactPoint,
            fill};
}

RoutingActions::Kind ContactPointsPage::templateKind()
{
    const auto fill = [this](RoutingForm &form, const JsonTree &draft) { fillTemplate(form, draft, m_client); };
    return {RoutingKind::Template, {}, tr("New template"), tr("Edit the template"), tr("Delete the template…"), blankTemplate, fill};
}

void ContactPointsPage::connectParts()
{
    connect(m_view, &RowsView::selectionMoved, this, &ContactPointsPage::onSelection);
    connect(m_templatesView, &RowsView::selectionMoved, this, [this] {
        if (m_templatesView->selectionModel()->hasSelection())
            m_pendingTemplate.clear();
        m_templateActions->setSelected(m_templatesView->selectedKeys());
    });
    connect(m_editor, &RoutingEditor::draftChanged, this, [this] {
        m_detail->setVisible(m_editor->isHidden()); // the editor and the detail pane do not both fit
        if (!m_editor->isHidden())
            m_tabs->setCurrentIndex(m_editor->edits(RoutingKind::Template) ? 1 : 0);
    });
    connect(m_test, &ReceiverTestView::ended, this, &ContactPointsPage::refresh);
    for (const RoutingActions *actions : {m_pointActions, m_templateActions})
        connect(actions, &RoutingActions::changed, this, &ContactPointsPage::refresh);
    connect(m_editor, &RoutingEditor::saved, this, [this](RoutingKind kind, const QString &name) {
        (kind == RoutingKind::Template ? m_pendingTemplate : m_pendingSelection) = name;
        refresh();
    });
}

void ContactPointsPage::refresh()
{
    if (m_report.notifiers.empty()) {
        return m_client.fetch<std::vector<ListedNotifier>>(
            {.path = u"/api/alert-notifiers"_s}, this, [this](const Result<std::vector<ListedNotifier>> &all) {
                if (!all || all->empty())
                    return setFailed(all ? Error{ErrorCode::NotFound, {}, {}, {}} : all.error());
                m_report.notifiers = *all;
                refresh();
            });
    }
    readRouting(m_client, this,
                [this](const Result<RoutingDocument> &document) { document ? fetchDeliveries(*document) : setFailed(document.error()); });
}

void ContactPointsPage::fetchDeliveries(const RoutingDocument &document)
{
    using Deliveries = std::vector<ListedDeliveries>;
    m_client.fetch<Deliveries>({.path = alertRoutingPath + u"/receivers"_s}, this, [this, document](const Result<Deliveries> &deliveries) {
        if (!deliveries)
            return setFailed(deliveries.error());
        fetchDeliveryStatus(m_client, this, DeliveryScope::Undelivered, [this, document, deliveries](const Result<DeliveryStatus> &totals) {
            showBadge(totals);
            if (!totals)
                return setFailed(totals.error());
            m_document = document.whole;
            m_report.points = document.listed.contactPoints;
            m_report.deliveries = *deliveries;
            m_report.totals = *totals;
            showPoints();
            showTemplates();
            setReady();
        });
    });
}

void ContactPointsPage::refreshBadge()
{
    fetchDeliveryStatus(m_client, this, DeliveryScope::Undelivered, [this](const Result<DeliveryStatus> &totals) { showBadge(totals); });
}

/// The badge counts contact points, not notifications.
void ContactPointsPage::showBadge(const Result<DeliveryStatus> &totals)
{
    const auto hasProblems = [](const ReceiverDeliveryStatus &each) { return each.overdue + each.failed > 0; };
    Q_EMIT badgeChanged(totals ? deliveryBadge(*totals, std::ranges::count_if(totals->receivers, hasProblems), {})
                               : Badge{{}, State::Unknown});
}

QStringList ContactPointsPage::unsavedChanges() const
{
    const QString draft = m_editor->unsavedDraft();
    return draft.isEmpty() ? QStringList() : QStringList{draft};
}

void ContactPointsPage::showTemplates()
{
    std::vector<Row> rows;
    for (const QString &name : routingNames(m_document, RoutingKind::Template)) {
        const JsonTree part = routingPart(m_document, RoutingKind::Template, name);
        const QString text = routingText(part["template"]).left(2'000);
        rows.push_back({name,
                        {{name, {}},
                         {text.simplified().left(200), {}, State::None, text},
                         {alertingOriginText(routingText(part["provenance"])), {}, State::None, routingReadOnlyReason(part)}}});
    }
    showRowsAndRequested(m_templates, rows, *m_templatesView, m_pendingTemplate);
    m_templateActions->setSelected(m_templatesView->selectedKeys());
}

void ContactPointsPage::testDraft(std::size_t integration)
{
    const JsonTree &draft = m_editor->draft();
    if (const auto typed = readResponse<ListedIntegration>(draft[integrationsKey].elements().at(integration).json()))
        m_test->test({{routingNameOf(draft), {*typed}}}, ReceiverTestView::From::OneNode);
}

void ContactPointsPage::showPoints()
{
    const QString wanted = m_pendingSelection; // setRows() moves the selection, which clears m_pendingSelection
    m_rows.setRows(integrationRows(m_report));
    if (!wanted.isEmpty())
        showObject(wanted);
    enableActions();
}

void ContactPointsPage::showObject(const QString &name)
{
    const auto point = std::ranges::find(m_report.points, name, &ListedContactPoint::name);
    m_pendingSelection = point != m_report.points.end() && m_view->selectKey(integrationRowKey(*point, 0)) ? QString() : name;
}

std::vector<ListedContactPoint> ContactPointsPage::selected() const
{
    const QStringList keys = m_view->selectedKeys();
    std::vector<ListedContactPoint> points;
    for (const ListedContactPoint &point : m_report.points) {
        ListedContactPoint part{point.name, {}};
        for (std::size_t i = 0; i < point.integrations.size(); ++i) {
            if (keys.contains(integrationRowKey(point, i)))
                part.integrations.push_back(point.integrations[i]);
        }
        if (!part.integrations.empty() || keys.contains(integrationRowKey(point, 0)))
            points.push_back(part);
    }
    return points;
}

void ContactPointsPage::enableActions()
{
    QStringList names;
    std::ranges::transform(selected(), std::back_inserter(names), &ListedContactPoint::name);
    m_pointActions->setSelected(names);
    for (QAction *action : std::as_const(m_rowActions))
        action->setEnabled(!names.isEmpty());
    showDetail();
}

void ContactPointsPage::showDetail()
{
    const auto chosen = selected();
    const auto point = std::ranges::find(m_report.points, chosen.size() == 1 ? chosen.front().name : QString(), &ListedContactPoint::name);
    m_showProblems->setVisible(std::ranges::any_of(chosen, [this](const auto &each) { return hasDeliveryProblems(m_report, each); }));
    if (point == m_report.points.end())
        m_detail->clear();
    else
        m_detail->setDetail(point->name, contactPointFacts(m_report, *point));
}

void ContactPointsPage::onSelection()
{
    enableActions();
    const auto points = selected();
    if (!points.empty())
        m_pendingSelection.clear();
    const QString name = points.size() == 1 ? points.front().name : QString();
    Q_EMIT objectChanged(name, name);
}

} // namespace mdash::console

#include "moc_contactpointspage.cpp"
