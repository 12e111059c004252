#include "pages/dashboards/dashboarddetail.h"

#include "models/dashboardrows.h"
#include "models/dashboardtext.h"
#include "models/peoplerows.h"
#include "pages/dashboards/dashboardpreview.h"
#include "pages/dashboards/editorpane.h"
#include "pages/dashboards/versionspane.h"
#include "widgets/rowsview.h"

#include <QLabel>
#include <QTabWidget>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Row grantRow(const DashboardGrant &grant, std::size_t number)
{
    const QString who = !grant.userLogin.isEmpty() ? DashboardDetail::tr("User %1").arg(grant.userLogin)
                        : !grant.team.isEmpty()    ? DashboardDetail::tr("Team %1").arg(grant.team)
                                                   : DashboardDetail::tr("Role %1").arg(roleText(grant.role));
    const QString right = grant.permission >= 4   ? DashboardDetail::tr("May administer")
                          : grant.permission >= 2 ? DashboardDetail::tr("May edit")
                                                  : DashboardDetail::tr("May view");
    const QString source = grant.inherited ? DashboardDetail::tr("A folder above it") : DashboardDetail::tr("This dashboard");
    return {QString::number(number), {{who, {}}, {right, grant.permission}, {source, {}}}};
}

} // namespace

DashboardDetail::DashboardDetail(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_title(new QLabel(this)), m_facts(new QLabel(this)), m_tabs(new QTabWidget(this)),
      m_preview(new DashboardPreview(client, this)), m_editor(new EditorPane(client, jobs, this)),
      m_versions(new VersionsPane(client, jobs, this)),
      m_grants({{u"who"_s, tr("Who")}, {u"permission"_s, tr("Permission")}, {u"source"_s, tr("Granted on")}}),
      m_grantsView(new RowsView(m_grants, this))
{
    QFont strong;
    strong.setWeight(QFont::DemiBold);
    m_title->setFont(strong);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(6, 0, 0, 0);
    layout->setSpacing(4);
    for (QLabel *label : {m_title, m_facts}) {
        label->setTextFormat(Qt::PlainText);
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        layout->addWidget(label);
    }
    layout->addWidget(m_tabs, 1);
    m_grantsView->setAccessibleName(tr("Permissions"));
    m_grantsView->setWideColumn(2);
    m_tabs->setAccessibleName(tr("Dashboard"));
    m_tabs->addTab(m_preview, tr("Preview"));
    m_tabs->addTab(m_editor, tr("JSON"));
    m_tabs->addTab(m_versions, tr("Versions"));
    m_tabs->addTab(m_grantsView, tr("Permissions"));
    connect(m_tabs, &QTabWidget::currentChanged, this, &DashboardDetail::feedTab);
    connect(m_preview, &DashboardPreview::ready, this, &DashboardDetail::ready);
    connect(m_editor, &EditorPane::draftsChanged, this, &DashboardDetail::draftsChanged);
    connect(m_editor, &EditorPane::saved, this, &DashboardDetail::saved);
    connect(m_versions, &VersionsPane::restored, this, &DashboardDetail::saved);
}

std::vector<ContentHit> DashboardDetail::drafted() const
{
    return m_editor->drafted();
}

void DashboardDetail::open(const ContentHit &dashboard)
{
    if (m_uid == dashboard.uid)
        return;
    m_uid = dashboard.uid;
    m_stored.reset();
    m_title->setText(dashboard.title);
    m_facts->clear();
    m_preview->open(m_uid);
    m_editor->open(m_uid);
    m_versions->open(m_uid);
    m_grants.setRows({});
    m_grantsView->setEmptyText({});
    refresh();
}

void DashboardDetail::refresh()
{
    if (m_uid.isEmpty())
        return;
    readStoredDashboard(m_client, this, m_uid, [this, uid = m_uid](const Result<StoredDashboard> &stored) {
        if (uid == m_uid)
            take(stored);
    });
}

void DashboardDetail::take(const Result<StoredDashboard> &stored)
{
    if (!stored) {
        m_facts->setText(stored.error().detail);
        if (!m_stored)
            m_preview->say(stored.error().detail);
        return Q_EMIT ready();
    }
    m_stored = *stored;
    m_stored->uid = m_uid;
    const DashboardMeta &meta = stored->meta;
    QStringList facts{tr("Version %1").arg(meta.version), meta.updatedBy, isoTimeText(meta.updated)};
    if (!meta.storedVersion.isEmpty())
        facts.append(tr("schema %1").arg(meta.storedVersion));
    if (meta.provisioned)
        facts.append(tr("provisioned from %1").arg(meta.provisionedExternalId));
    if (!meta.canSave)
        facts.append(tr("you may only view it"));
    m_title->setText(stored->title);
    m_facts->setText(facts.join(u" · "_s));
    feedTab();
    if (m_tabs->currentWidget() != m_preview)
        Q_EMIT ready();
}

void DashboardDetail::feedTab()
{
    if (!m_stored)
        return;
    if (m_tabs->currentWidget() == m_preview)
        m_preview->follow(m_stored->meta.version);
    else if (m_tabs->currentWidget() == m_editor)
        m_editor->follow(*m_stored);
    else if (m_tabs->currentWidget() == m_versions)
        m_versions->follow(*m_stored);
    else
        askForGrants();
}

void DashboardDetail::askForGrants()
{
    const auto show = [this, uid = m_uid](const Result<std::vector<DashboardGrant>> &grants) {
        if (uid != m_uid)
            return;
        m_grantsView->setEmptyText(grants ? tr("Only administrators may see it.") : grants.error().detail);
        if (!grants)
            return;
        std::vector<Row> rows;
        for (const DashboardGrant &grant : *grants)
            rows.push_back(grantRow(grant, rows.size()));
        m_grants.setRows(rows);
    };
    m_client.ask<std::vector<DashboardGrant>>({.path = dashboardPath(m_uid) + "/permissions"_L1}, this, show);
}

} // namespace mdash::console

#include "moc_dashboarddetail.cpp"
