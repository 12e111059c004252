#include "pages/nodes/configurationtab.h"

#include "models/settingorigin.h"
#include "widgets/filterbar.h"
#include "widgets/rowsview.h"

#include <QCheckBox>
#include <QHeaderView>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

Row nodeSettingRow(const NodeSettingReport &setting)
{
    QStringList others;
    for (const ValueAtOtherNode &other : setting.others)
        others.append(u"%1: %2"_s.arg(other.node, other.value));
    const QString name = setting.section == "DEFAULT"_L1 ? setting.key : setting.section + u'.' + setting.key,
                  origin = settingOriginText(setting.origin);
    return {name,
            {{name, {}, State::None, name},
             {setting.value, {}, State::None, setting.value},
             {origin, {}, State::None, origin},
             {others.join(u", "_s), {}, setting.differs ? State::Warning : State::None, others.join(u'\n')}}};
}

} // namespace

ConfigurationTab::ConfigurationTab(ClusterClient &client, QWidget *parent)
    : NodeTab(parent), m_client(client),
      m_rows({{u"setting"_s, tr("Setting")}, {u"value"_s, tr("Value")}, {u"origin"_s, tr("Origin")}, {u"others"_s, tr("Other nodes")}}),
      m_view(new RowsView(m_rows, this)), m_onlyDifferent(new QCheckBox(tr("Only differences"), this)),
      m_onlySet(new QCheckBox(tr("Hide defaults"), this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter the settings"), this);
    for (QCheckBox *box : {m_onlyDifferent, m_onlySet}) {
        bar->layout()->addWidget(box);
        connect(box, &QCheckBox::toggled, this, &ConfigurationTab::showSettings);
    }
    m_view->setAccessibleName(tr("Configuration"));
    m_view->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_view->header()->setSectionResizeMode(0, QHeaderView::Interactive);
    body().addWidget(bar);
    body().addWidget(m_view, 1);
}

void ConfigurationTab::refresh(const ClusterReport &, const MemberReport &selected)
{
    if (std::exchange(m_nodeId, selected.id) != selected.id)
        setEnabled(m_settings.empty()); // keeps the previous node's rows in place, disabled, until the response arrives
    const QString path = u"/api/cluster/nodes/%1/config"_s.arg(selected.id);
    m_client.fetch<NodeSettingsReport>({.path = path}, this, [this, id = selected.id](const Result<NodeSettingsReport> &report) {
        if (id != m_nodeId)
            return;
        if (!report)
            return showProblem(report.error());
        clearProblem();
        setEnabled(true);
        m_settings = report->settings;
        showSettings();
    });
}

void ConfigurationTab::showSettings()
{
    std::vector<Row> rows;
    for (const NodeSettingReport &setting : m_settings) {
        if ((setting.differs || !m_onlyDifferent->isChecked()) && (setting.origin != "default"_L1 || !m_onlySet->isChecked()))
            rows.push_back(nodeSettingRow(setting));
    }
    m_rows.setRows(rows);
    m_view->setEmptyText(tr("No setting matches."));
}

} // namespace mdash::console

#include "moc_configurationtab.cpp"
