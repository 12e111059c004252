#include "pages/alerting/policies/policiespage.h"

#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/matcherfields.h"
#include "pages/alerting/policies/mutetimingform.h"
#include "pages/alerting/policies/policyrows.h"
#include "pages/alerting/policies/policytree.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/freshness.h"

#include <QLabel>
#include <QTabWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

PoliciesPage::PoliciesPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"alerting/policies"_s, tr("Policies"), tr("Alerting"), u"route"_s}, parent), m_client(client), m_routes(matchedRouteColumns()),
      m_muteTimings(muteTimingColumns()), m_editor(new RoutingEditor(client, jobs, this)),
      m_tree(new PolicyTree(m_document, *m_editor, this)), m_labels(new MatcherFields(MatcherFields::Kind::Labels, this)),
      m_problem(new Banner(this)),
      m_routesView(alertingTable(m_routes, tr("Routes"), 0, tr("Enter the labels of an alert to see where it would be sent."), this)),
      m_muteTimingActions(new RoutingActions({RoutingKind::MuteTiming,
                                              {},
                                              tr("New mute timing"),
                                              tr("Edit mute timing"),
                                              tr("Delete mute timing…"),
                                              blankMuteTiming,
                                              fillMuteTiming},
                                             client, jobs, m_document, *m_editor, this)),
      m_muteTimingsView(alertingTable(m_muteTimings, tr("Mute timings"), 0,
                                      tr("No mute timings. A mute timing pauses the notifications of a policy at recurring times."), this))
{
    layOut();
    addPageAction(m_muteTimingActions->newAction());
    addPageAction(primary(m_tree->newAction()));
    m_typing.setSingleShot(true);
    m_typing.setInterval(250);
    connectParts();
}

void PoliciesPage::layOut()
{
    auto *tabs = alertingTabs(this);
    const auto addTab = [tabs](const QString &title) {
        auto *layout = new QVBoxLayout(new QWidget(tabs));
        layout->setContentsMargins(0, 8, 0, 0);
        tabs->addTab(layout->parentWidget(), title);
        return layout;
    };
    auto *test = new Card(tr("Test routing"), this);
    auto *testRow = new QHBoxLayout;
    m_routesView->setMinimumHeight(96);
    testRow->addWidget(m_labels, 2);
    testRow->addWidget(m_routesView, 3);
    test->body().addWidget(m_problem);
    test->body().addLayout(testRow);
    QVBoxLayout *policies = addTab(tr("Notification policies")), *muteTimings = addTab(tr("Mute timings"));
    policies->addWidget(m_tree, 1);
    policies->addWidget(test);
    muteTimings->addWidget(m_muteTimingActions->around(m_muteTimingsView), 1);
    m_muteTimingActions->attachTo(*m_muteTimingsView);
    besideEditor(body(), m_editor).addWidget(tabs);
    connect(m_tree, &PolicyTree::editing, tabs, [tabs] { tabs->setCurrentIndex(0); });
    connect(m_editor, &RoutingEditor::saved, tabs,
            [tabs](RoutingKind kind) { tabs->setCurrentIndex(kind == RoutingKind::MuteTiming ? 1 : 0); });
}

QStringList PoliciesPage::unsavedChanges() const
{
    const QString draft = m_editor->unsavedDraft();
    return draft.isEmpty() ? QStringList() : QStringList{draft};
}

void PoliciesPage::connectParts()
{
    connect(m_labels, &MatcherFields::edited, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, &PoliciesPage::findRoutes);
    connect(m_tree, &PolicyTree::contactPointRequested, this,
            [this](const QString &name) { Q_EMIT pageRequested(u"alerting/contact-points"_s, name); });
    connect(m_muteTimingsView, &RowsView::selectionMoved, this, [this] {
        if (m_muteTimingsView->selectionModel()->hasSelection())
            m_wantedMuteTiming.clear();
        m_muteTimingActions->setSelected(m_muteTimingsView->selectedKeys());
    });
    connect(m_muteTimingActions, &RoutingActions::changed, this, &PoliciesPage::refresh);
    connect(m_editor, &RoutingEditor::draftChanged, this, [this] {
        m_tree->showTree(m_taken);
        m_typing.start();
    });
    connect(m_editor, &RoutingEditor::saved, this, [this](RoutingKind kind, const QString &name) {
        if (kind == RoutingKind::Policies) // otherwise the old tree would be shown until the refresh completes
            applyRoutingChange(m_document, {kind, {}, m_editor->draft()});
        m_wantedMuteTiming = name;
        refresh();
    });
}

void PoliciesPage::refresh()
{
    readRouting(m_client, this, [this](const Result<RoutingDocument> &document) {
        if (!document)
            return setFailed(document.error());
        m_document = document->whole;
        showRowsAndRequested(m_muteTimings, muteTimingRows(document->listed.muteTimings), *m_muteTimingsView, m_wantedMuteTiming);
        m_muteTimingActions->setSelected(m_muteTimingsView->selectedKeys());
        showRoutes(m_taken);
        findRoutes();
        setReady();
    });
}

std::string PoliciesPage::requestBody() const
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
    const std::string requested = requestBody();
    if (requested.empty()) {
        m_problem->clear();
        setFreshness(*m_routesView, Freshness::Fresh);
        return showRoutes({});
    }
    const ApiCall call{.path = u"/api/alerting/routes"_s, .method = "POST", .body = requested};
    m_client.fetch<RoutePreview>(call, this, [this, requested](const Result<RoutePreview> &taken) {
        if (requested != requestBody())
            return;
        taken ? m_problem->clear() : m_problem->showMessage(State::Warning, {}, taken.error().detail);
        showOutcome(*m_routesView, taken);
        showRoutes(taken ? *taken : RoutePreview());
    });
}

void PoliciesPage::showRoutes(const RoutePreview &taken)
{
    m_taken = taken;
    m_routes.setRows(matchedRouteRows(m_taken));
    m_tree->showTree(m_taken);
}

} // namespace mdash::console

#include "moc_policiespage.cpp"
