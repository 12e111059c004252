#include "pages/settings/settingspage.h"

#include "pages/settings/preferencesform.h"
#include "pages/settings/shortcuteditor.h"
#include "widgets/card.h"
#include "widgets/filterbar.h"
#include "widgets/rowsview.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QTabWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

SettingsPage::SettingsPage(ClusterClient &client, ClusterStatusFeed &statusFeed, Preferences &preferences, Keychain &keychain,
                           QWidget *parent)
    : Page({u"settings"_s, tr("Settings"), tr("System"), u"settings"_s}, parent), m_client(client), m_statusFeed(statusFeed),
      m_settings(clusterSettingColumns()), m_tabs(new QTabWidget(this)), m_view(new RowsView(m_settings, this)),
      m_whose(hintLabel({}, this))
{
    m_tabs->addTab(createTable(), tr("Cluster"));
    m_tabs->addTab(new PreferencesForm(preferences, keychain, this), tr("This console"));
    m_tabs->addTab(new ShortcutEditor(preferences, this), tr("Shortcuts"));
    for (const int local : {1, 2})
        detachFreshness(*m_tabs->widget(local));
    m_tabs->setDocumentMode(true);
    body().addWidget(m_tabs, 1);
    connect(&statusFeed, &ClusterStatusFeed::changed, this, &SettingsPage::followStatus);
    connect(m_view, &RowsView::selectionMoved, this, [this] {
        const QString name = m_view->selectedKeys().value(0);
        Q_EMIT objectChanged(name, name);
    });
}

QWidget *SettingsPage::createTable()
{
    m_view->setWideColumn(1);
    m_view->setAccessibleName(tr("Cluster settings"));
    m_view->setEmptyText(tr("No setting matches."));
    auto *table = new QWidget(this);
    auto *column = new QVBoxLayout(table);
    column->setContentsMargins(0, 8, 0, 0);
    column->addWidget(m_whose);
    m_filter = new FilterBar(*m_view, tr("Filter, such as section:server -origin:default"), this);
    m_showsAll = new QCheckBox(tr("Also show default settings"), table);
    m_filter->layout()->addWidget(m_showsAll);
    column->addWidget(m_filter);
    column->addWidget(m_view, 1);
    connect(m_showsAll, &QCheckBox::toggled, this, &SettingsPage::showRows);
    connect(m_filter->findChild<QLineEdit *>(), &QLineEdit::textChanged, this, &SettingsPage::showRows);
    return table;
}

void SettingsPage::refresh()
{
    m_waitsForStatus = true; // the status identifies the node that is currently responding
    m_statusFeed.refresh();
}

void SettingsPage::refreshBadge()
{
    if (m_statusFeed.isCurrent()) {
        const auto problem = std::ranges::count_if(m_statusFeed.cluster()->warnings, [](const ClusterWarningReport &each) {
            return each.key.has_value() && !each.kind.startsWith("alert-"_L1); // their key is a node or an organisation
        });
        Q_EMIT badgeChanged(problem > 0 ? Badge{QString::number(problem), State::Warning, u"others:!"_s} : Badge{});
    }
}

void SettingsPage::followStatus()
{
    refreshBadge();
    if ((!m_statusFeed.isCurrent() && !m_statusFeed.error()) || !std::exchange(m_waitsForStatus, false))
        return;
    const MemberReport *node = m_statusFeed.respondingNode();
    if (!node || m_statusFeed.error())
        return fetchFromNode();
    const QString path = u"/api/cluster/nodes/%1/config"_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(node->id)));
    m_client.fetch<NodeSettingsReport>({.path = path}, this, [this, name = node->name](const Result<NodeSettingsReport> &compared) {
        if (!compared)
            return fetchFromNode();
        const auto differing = std::ranges::count_if(compared->settings, [](const auto &each) { return !each.others.empty(); });
        list(*compared, tr("The settings of %1. Settings that differ on other running nodes: %2. "
                           "A node reads its settings from file, environment and command line when it starts.")
                            .arg(name, QString::number(differing)));
    });
}

void SettingsPage::fetchFromNode()
{
    m_client.fetch<SettingsBySection>({.path = u"/api/admin/settings"_s}, this, [this](const Result<SettingsBySection> &sections) {
        if (!sections && sections.error().code == ErrorCode::Forbidden) { // the other tabs need no permission
            m_compared = {};
            showRows();
            m_whose->clear();
            showFailure(*m_view, sections.error());
            return setReady();
        }
        if (!sections)
            return setFailed(sections.error());
        list(uncompared(*sections),
             tr("The settings of %1. Their sources and the values of other nodes are not available.").arg(m_client.state().nodeName));
    });
}

void SettingsPage::list(const NodeSettingsReport &compared, const QString &message)
{
    m_whose->setText(message);
    setFreshness(*m_view, Freshness::Fresh);
    m_compared = compared;
    showRows();
    if (!m_pendingSelection.isEmpty())
        showObject(m_pendingSelection);
    m_pendingSelection.clear();
    setReady();
}

/// A filter searches all settings.
void SettingsPage::showRows()
{
    NodeSettingsReport shown = m_compared;
    if (!m_showsAll->isChecked() && m_filter->text().isEmpty())
        std::erase_if(shown.settings, [](const NodeSettingReport &each) { return each.origin == "default"_L1 && each.others.empty(); });
    m_settings.setRows(clusterSettingRows(shown, m_statusFeed.cluster().value_or(ClusterReport()).warnings));
}

void SettingsPage::showFiltered(const QString &filter)
{
    m_tabs->setCurrentIndex(0);
    Page::showFiltered(filter);
}

void SettingsPage::showObject(const QString &object)
{
    m_tabs->setCurrentIndex(0);
    if (!object.isEmpty() && !m_compared.settings.empty() && !m_settings.find(object).isValid())
        m_showsAll->setChecked(true);
    m_pendingSelection = m_view->selectKey(object) ? QString() : object;
}

} // namespace mdash::console

#include "moc_settingspage.cpp"
