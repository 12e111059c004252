#include "pages/alerting/policies/policiespage.h"

#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/matcherfields.h"
#include "pages/alerting/policies/policyrows.h"
#include "pages/alerting/policies/policytree.h"
#include "pages/alerting/policies/timingform.h"
#include "widgets/banner.h"

#include <QLabel>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

PoliciesPage::PoliciesPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/policies"_s, tr("Policies"), tr("Alerting"), u"share-2"_s}, parent), m_client(client), m_routes(takenRouteColumns()),
      m_timings(muteTimingColumns()), m_editor(new RoutingEditor(client, jobs, this)), m_tree(new PolicyTree(m_document, *m_editor, this)),
      m_labels(new MatcherFields(MatcherFields::Kind::Labels, this)), m_problem(new Banner(this)),
      m_routesView(alertingTable(m_routes, tr("Routes"), 1, tr("Type the labels of an alert to see who would be told."), this)),
      m_timingActs(new RoutingActs(
          {RoutingKind::Timing, tr("Timings"), tr("New timing"), tr("Edit the timing"), tr("Delete the timing…"), blankTiming, fillTiming},
          client, jobs, m_document, *m_editor, this)),
      m_timingsView(
          alertingTable(m_timings, tr("Timings"), 1, tr("There is no timing. Timings name the hours in which a policy is muted."), this))
{
    auto *trial = new QHBoxLayout;
    trial->addWidget(m_labels, 2);
    trial->addWidget(m_routesView, 3);
    QBoxLayout &lists = besideEditor(body(), m_editor);
    lists.addWidget(m_tree, 3);
    lists.addWidget(alertingHeading(tr("Who takes this alert?"), this));
    lists.addWidget(m_problem);
    lists.addLayout(trial, 1);
    lists.addWidget(m_timingActs);
    lists.addWidget(m_timingsView, 1);
    m_typing.setSingleShot(true);
    m_typing.setInterval(250);
    connectParts();
}

void PoliciesPage::connectParts()
{
    connect(m_labels, &MatcherFields::edited, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, &PoliciesPage::findRoutes);
    connect(m_tree, &PolicyTree::contactPointWanted, this,
            [this](const QString &name) { Q_EMIT pageWanted(u"alerting/contact-points"_s, name); });
    connect(m_timingsView, &RowsView::selectionMoved, this, [this] {
        if (m_timingsView->selectionModel()->hasSelection())
            m_wantedTiming.clear();
        m_timingActs->setSelected(m_timingsView->selectedKeys());
    });
    connect(m_timingsView, &RowsView::activated, m_timingActs, &RoutingActs::editSelected);
    connect(m_timingActs, &RoutingActs::changed, this, &PoliciesPage::refresh);
    connect(m_editor, &RoutingEditor::draftChanged, this, [this] {
        m_tree->showTree(m_taken);
        m_typing.start();
    });
    connect(m_editor, &RoutingEditor::saved, this, [this](RoutingKind kind, const QString &name) {
        if (kind == RoutingKind::Policies) // else the old tree would be shown until the node answers
            applyRoutingChange(m_document, {kind, {}, m_editor->draft()});
        m_wantedTiming = name;
        refresh();
    });
}

void PoliciesPage::refresh()
{
    readRouting(m_client, this, [this](const Result<RoutingDocument> &document) {
        if (!document)
            return setFailed(document.error());
        m_document = document->whole;
        showRowsAndWanted(m_timings, muteTimingRows(document->listed.timings), *m_timingsView, m_wantedTiming);
        m_timingActs->setSelected(m_timingsView->selectedKeys());
        showRoutes(m_taken);
        findRoutes();
        setReady();
    });
}

std::string PoliciesPage::question() const
{
    JsonTree body;
    for (const ListedMatcher &label : m_labels->matchers())
        body.at("labels").set(label.name.toStdString(), label.value.toStdString());
    if (body.isNull())
        return {};
    if (m_editor->edits(RoutingKind::Policies))
        body.set("policies", m_editor->draft());
    return body.json();
}

void PoliciesPage::findRoutes()
{
    const std::string asked = question();
    if (asked.empty()) {
        m_problem->clear();
        return showRoutes({});
    }
    const ApiCall call{.path = u"/api/alerting/routes"_s, .method = "POST", .body = asked};
    m_client.ask<RoutePreview>(call, this, [this, asked](const Result<RoutePreview> &taken) {
        if (asked != question())
            return;
        taken ? m_problem->clear() : m_problem->say(State::Warning, {}, taken.error().detail);
        showRoutes(taken.value_or(RoutePreview()));
    });
}

void PoliciesPage::showRoutes(const RoutePreview &taken)
{
    m_taken = taken;
    m_routes.setRows(takenRouteRows(m_taken));
    m_tree->showTree(m_taken);
}

} // namespace mdash::console

#include "moc_policiespage.cpp"
