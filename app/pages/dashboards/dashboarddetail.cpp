#include "pages/dashboards/dashboarddetail.h"

#include "models/dashboardrows.h"
#include "pages/dashboards/dashboardpreview.h"
#include "pages/dashboards/editorpane.h"
#include "pages/dashboards/editortools.h"
#include "pages/dashboards/grantspane.h"
#include "pages/dashboards/problemspane.h"
#include "pages/dashboards/usagepane.h"
#include "pages/dashboards/versionspane.h"
#include "widgets/card.h"
#include "widgets/freshness.h"

#include <QLabel>
#include <QTabWidget>
#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

DashboardDetail::DashboardDetail(ClusterClient &client, Jobs &jobs, const QString &draftsFolder, QWidget *parent)
    : QWidget(parent), m_client(client), m_title(new Heading({}, this, Heading::Level::Detail)), m_facts(new QLabel(this)),
      m_tabs(new QTabWidget(this)), m_preview(new DashboardPreview(client, this)),
      m_editor(new EditorPane(client, jobs, draftsFolder, this)), m_versions(new VersionsPane(client, jobs, this)),
      m_grants(new GrantsPane(client, jobs, this)), m_usage(new UsagePane(client, this)), m_problems(new ProblemsPane(client, this))
{
    m_facts->setForegroundRole(QPalette::PlaceholderText);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(6, 0, 0, 0);
    layout->setSpacing(4);
    for (QLabel *label : {m_title, m_facts}) {
        label->setTextFormat(Qt::PlainText);
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        layout->addWidget(label);
    }
    layout->addWidget(m_tabs, 1);
    createTabs();
    connect(m_preview, &DashboardPreview::ready, this, &DashboardDetail::ready);
    connect(m_editor, &EditorPane::saved, this, &DashboardDetail::saved);
    connect(m_editor, &EditorPane::resumed, this, &DashboardDetail::feedTab);
    connect(m_versions, &VersionsPane::restored, this, &DashboardDetail::saved);
    connect(m_usage, &UsagePane::pageRequested, this, &DashboardDetail::pageRequested);
}

void DashboardDetail::createTabs()
{
    m_tabs->setDocumentMode(true);
    m_tabs->setAccessibleName(tr("Dashboard"));
    m_tabs->addTab(m_preview, tr("Preview"));
    m_tabs->addTab(m_editor, tr("JSON"));
    m_tabs->addTab(m_versions, tr("Versions"));
    m_tabs->addTab(m_grants, tr("Permissions"));
    m_tabs->addTab(m_usage, tr("Usage"));
    m_tabs->addTab(m_problems, tr("Problems"));
    connect(m_tabs, &QTabWidget::currentChanged, this, &DashboardDetail::feedTab);
    const auto showJsonOf = [this](qint64 id, const QString &title) {
        showJson();
        m_editor->tools().goToPanel(id, title);
    };
    connect(m_preview, &DashboardPreview::jsonRequested, this, showJsonOf);
    connect(m_problems, &ProblemsPane::jsonRequested, this, showJsonOf);
    connect(&m_editor->tools(), &EditorTools::previewRequested, this, [this](qint64 id, const QString &title) {
        m_tabs->setCurrentWidget(m_preview);
        m_preview->goToPanel(id, title);
    });
    connect(m_preview, &DashboardPreview::loaded, m_problems, &ProblemsPane::inspect);
    connect(m_problems, &ProblemsPane::counted, this, [this](int count) {
        m_tabs->setTabText(m_tabs->indexOf(m_problems), count > 0 ? tr("Problems: %1").arg(count) : tr("Problems"));
    });
}

void DashboardDetail::showJson()
{
    m_tabs->setCurrentWidget(m_editor);
    m_editor->focusText();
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
    m_grants->open(dashboard);
    m_usage->open(m_uid);
    m_problems->open(m_uid);
    refresh();
}

void DashboardDetail::refresh()
{
    if (m_uid.isEmpty())
        return;
    readStoredDashboard(m_client, this, m_uid, [this, uid = m_uid](const Result<StoredDashboard> &stored) {
        if (uid == m_uid)
            apply(stored);
    });
}

void DashboardDetail::apply(const Result<StoredDashboard> &stored)
{
    if (!stored) {
        m_facts->setText(stored.error().detail);
        if (!m_stored)
            m_preview->showMessage(stored.error().detail);
        for (QWidget *tab : std::initializer_list<QWidget *>{m_versions, m_grants, m_usage, m_problems})
            showFailure(*tab, stored.error());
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
        facts.append(tr("read-only for you"));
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
    else if (m_tabs->currentWidget() == m_grants)
        m_grants->refresh();
    else if (m_tabs->currentWidget() == m_usage)
        m_usage->follow(*m_stored);
    else
        m_problems->follow(m_stored->meta.version);
}

} // namespace mdash::console

#include "moc_dashboarddetail.cpp"
