#include "pages/dashboards/versionspane.h"

#include "models/dashboardrows.h"
#include "models/dashboardtext.h"
#include "models/writerequests.h"
#include "pages/dashboards/diffview.h"
#include "widgets/actionbar.h"
#include "widgets/banner.h"
#include "widgets/icons.h"
#include "widgets/page.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QLabel>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// The server stores three notes of its own in English. All others were written by users and are shown as they are.
QString versionNoteText(const QString &note)
{
    static const QRegularExpression restored(uR"(^Restored from version (\d+)$)"_s);
    if (note == "Initial save"_L1)
        return VersionsPane::tr("Initial save");
    if (note == "Provisioned from a file"_L1)
        return VersionsPane::tr("Provisioned from a file");
    const QRegularExpressionMatch match = restored.match(note);
    return match.hasMatch() ? VersionsPane::tr("Restored from version %1").arg(match.captured(1)) : note;
}

} // namespace

VersionsPane::VersionsPane(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : QWidget(parent), m_client(client), m_jobs(jobs),
      m_versions({{u"version"_s, tr("Version"), true}, {u"time"_s, tr("Time")}, {u"user"_s, tr("User")}, {u"message"_s, tr("Message")}}),
      m_view(new RowsView(m_versions, this)), m_compared(new QLabel(this)),
      m_restore(needsPermission(changesCluster(new QAction(icon(u"history"_s), tr("Restore…"), this)), u"dashboards:write"_s)),
      m_prompt(new Banner(this)), m_diff(new DiffView(this))
{
    m_view->setAccessibleName(tr("Versions"));
    m_view->setWideColumn(3);
    m_view->sortByColumn(0, Qt::DescendingOrder);
    m_compared->setWordWrap(true);
    auto *row = new QHBoxLayout;
    row->addWidget(m_compared, 1);
    auto *actions = new ActionBar(this);
    actions->add(m_restore);
    m_view->addRowAction(m_restore);
    row->addWidget(actions);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_view, 1);
    layout->addLayout(row);
    layout->addWidget(m_prompt);
    layout->addWidget(m_diff, 3);
    connect(m_view, &RowsView::selectionMoved, this, &VersionsPane::onSelection);
    connect(m_restore, &QAction::triggered, this, [this] {
        m_prompt->confirm(tr("Restore version %1 of %2?").arg(QString::number(selectedVersions().value(0)), m_title),
                          tr("It becomes the newest version for all users. The other versions are kept."), tr("Restore"));
    });
    connect(m_prompt, &Banner::actionTriggered, this, &VersionsPane::restore);
    onSelection();
}

void VersionsPane::open(const QString &uid)
{
    m_uid = uid;
    m_newest = 0;
    m_view->clearSelection();
    m_versions.setRows({});
    setFreshness(*this, Freshness::Loading);
}

void VersionsPane::follow(const StoredDashboard &stored)
{
    m_title = stored.title;
    if (stored.meta.version == m_newest)
        return setFreshness(*this, Freshness::Fresh);
    m_client.fetch<std::vector<DashboardRevision>>({.path = dashboardPath(m_uid) + "/versions"_L1}, this,
                                                   [this, uid = m_uid](const Result<std::vector<DashboardRevision>> &versions) {
                                                       if (uid != m_uid)
                                                           return;
                                                       showOutcome(*this, versions);
                                                       versions ? showVersions(*versions) : m_diff->showMessage(versions.error().detail);
                                                   });
}

void VersionsPane::showVersions(const std::vector<DashboardRevision> &versions)
{
    std::vector<Row> rows;
    for (const DashboardRevision &each : versions) {
        const QString number = QString::number(each.version);
        m_newest = std::max(m_newest, each.version);
        rows.push_back({number,
                        {{number, each.version},
                         {isoTimeText(each.created), each.version},
                         {each.createdBy, {}},
                         {versionNoteText(each.message), {}, State::None, each.message}}});
    }
    m_versions.setRows(rows);
    if (selectedVersions().isEmpty())
        m_view->setCurrentIndex(m_view->rows().index(0, 0));
    m_restore->setEnabled(selectedVersions().size() == 1 && selectedVersions().front() != m_newest);
}

QList<int> VersionsPane::selectedVersions() const
{
    QList<int> versions;
    for (const QString &key : m_view->selectedKeys())
        versions.append(key.toInt());
    std::sort(versions.begin(), versions.end());
    return versions;
}

void VersionsPane::onSelection()
{
    const QList<int> versions = selectedVersions();
    ++m_comparison;
    m_prompt->clear();
    m_compared->clear();
    m_restore->setEnabled(versions.size() == 1 && versions.front() != m_newest);
    if (versions.isEmpty())
        return m_diff->showMessage(tr("Select a version to see what it changed, or two to compare them."));
    const int before = versions.size() > 1 ? versions.front() : versions.front() - 1;
    if (!m_versions.find(QString::number(before)).isValid())
        return m_diff->showMessage(tr("There is no earlier version."));
    compare(before, versions.back());
}

void VersionsPane::compare(int before, int after)
{
    m_compared->setText(tr("From version %1 to version %2").arg(before).arg(after));
    m_diff->showMessage(DiffView::tr("Comparing"));
    const auto read = [this, comparison = m_comparison](int version, const std::function<void(const std::string &)> &done) {
        m_client.fetch<DashboardRevision>(
            {.path = storedDashboardPath(m_uid, version)}, this, [this, comparison, done](const Result<DashboardRevision> &found) {
                if (comparison == m_comparison)
                    found ? done(found->data.value_or(RawJson()).text) : m_diff->showMessage(found.error().detail);
            });
    };
    read(before,
         [this, read, after](const std::string &old) { read(after, [this, old](const std::string &now) { m_diff->compare(old, now); }); });
}

void VersionsPane::restore()
{
    m_prompt->clear();
    const int version = selectedVersions().value(0);
    const ApiCall call = ApiCall::submit("POST", dashboardPath(m_uid) + "/restore"_L1, R"({"version":)" + std::to_string(version) + '}');
    runBatch(m_client, m_jobs, this, tr("Restore version %1 of %2").arg(QString::number(version), m_title), {{m_title, call}},
             [this](const BatchResults &results) {
                 if (!results.empty() && !results.front())
                     m_prompt->showMessage(State::Down, {}, results.front().error().detail);
                 Q_EMIT restored();
             });
}

} // namespace mdash::console

#include "moc_versionspane.cpp"
