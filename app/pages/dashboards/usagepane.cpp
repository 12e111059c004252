#include "pages/dashboards/usagepane.h"

#include "api/administration.h"
#include "base/utf8.h"
#include "models/dashboardtext.h"
#include "models/dependants.h"
#include "models/offthread.h"
#include "panels/queries/missingsources.h"
#include "panels/upgrade/upgrade.h"
#include "widgets/freshness.h"
#include "widgets/rowsview.h"

#include <QVBoxLayout>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

std::vector<Row> dependantRowsOf(const DependantsReport &report)
{
    std::vector<Row> rows;
    for (const Dependants &each : report.uses) {
        const QStringList place{each.kind == "rules"_L1 ? u"alerting/rules"_s : QString()};
        for (const QString &name : dependantNames(each))
            rows.push_back({QString::number(rows.size()), {{dependantsLabel(each), {}}, {name, {}}}, {}, place});
    }
    return rows;
}

std::vector<Row> requestedSourceRowsOf(const std::string &text, const std::vector<DataSourceReport> &sources)
{
    std::vector<DataSourceEntry> entries;
    for (const DataSourceReport &source : sources)
        entries.push_back({source.uid.toStdString(), source.name.toStdString(), source.type.toStdString(), source.isDefault});
    const DataSourceList known(entries);
    const auto model = upgradeDashboard(text);
    std::map<QString, Row> rows;
    for (const NamedSource &named : model && *model ? namedSources(**model) : std::vector<NamedSource>()) {
        if (const DataSourceEntry *source = known.find(named.ref)) {
            const QString uid = fromUtf8(source->uid);
            rows[uid] = {u"source/"_s + uid,
                         {{UsagePane::tr("Data source"), {}}, {fromUtf8(source->name), {}}},
                         {},
                         QStringList{u"data-sources"_s, uid}};
        }
    }
    std::vector<Row> all;
    for (const auto &[uid, row] : rows)
        all.push_back(row);
    return all;
}

} // namespace

UsagePane::UsagePane(ClusterClient &client, QWidget *parent)
    : QWidget(parent), m_client(client), m_uses({{u"kind"_s, tr("Kind")}, {u"name"_s, tr("Name")}}), m_view(new RowsView(m_uses, this))
{
    m_view->setAccessibleName(tr("Usage"));
    m_view->setWideColumn(1);
    m_view->setEmptyText(tr("No alert rule, playlist, home dashboard or public link depends on it."));
    (new QVBoxLayout(this))->addWidget(m_view);
    connect(m_view, &RowsView::activated, this, [this](const QModelIndex &row) {
        if (const QStringList place = row.data(KeyedModel::ValueRole).toStringList(); !place.value(0).isEmpty())
            Q_EMIT pageRequested(place.value(0), place.value(1));
    });
}

void UsagePane::open(const QString &uid)
{
    m_uid = uid;
    m_version = 0;
    m_dependants.clear();
    m_sources.clear();
    setFreshness(*this, Freshness::Loading);
    list();
}

void UsagePane::follow(const StoredDashboard &stored)
{
    m_client.fetch<DependantsReport>(
        {.path = dashboardPath(m_uid) + "/usage"_L1}, this, [this, uid = m_uid](const Result<DependantsReport> &report) {
            if (uid != m_uid)
                return;
            setFreshness(*this, Freshness::Fresh); // a failure is shown as a row
            m_dependants = report ? dependantRowsOf(*report)
                                  : std::vector<Row>{{u"error"_s, {{tr("Unknown"), {}, State::Unknown}, {report.error().detail, {}}}}};
            list();
        });
    if (stored.meta.version != m_version)
        fetchSources(stored);
}

void UsagePane::fetchSources(const StoredDashboard &stored)
{
    const auto take = [this, uid = m_uid, version = stored.meta.version](std::vector<Row> rows) {
        if (uid != m_uid)
            return;
        m_version = version;
        m_sources = std::move(rows);
        list();
    };
    m_client.fetch<std::vector<DataSourceReport>>(
        {.path = u"/api/datasources"_s}, this,
        [this, take, uid = m_uid, text = stored.text](const Result<std::vector<DataSourceReport>> &sources) {
            if (sources)
                return offThread(this, [text, all = *sources] { return requestedSourceRowsOf(text, all); }, take);
            if (uid != m_uid)
                return;
            m_sources = {{u"sources"_s, {{tr("Data source"), {}}, {sources.error().detail, {}, State::Unknown}}}};
            list();
        });
}

void UsagePane::list()
{
    std::vector<Row> rows = m_dependants;
    rows.insert(rows.end(), m_sources.begin(), m_sources.end());
    m_uses.setRows(rows);
}

} // namespace mdash::console

#include "moc_usagepane.cpp"
