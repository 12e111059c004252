#include "pages/dashboards/dashboardspage.h"

#include "client/wholefile.h"
#include "models/dashboardtext.h"
#include "pages/dashboards/dashboardpreview.h"
#include "widgets/banner.h"
#include "widgets/filterbar.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QDir>
#include <QDragEnterEvent>
#include <QFileDialog>
#include <QMimeData>
#include <QSplitter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qint64 greatestDashboard = 16 << 20;

std::string_view viewOf(const QByteArray &bytes)
{
    return {bytes.constData(), static_cast<std::size_t>(bytes.size())};
}

QString pathOf(const ContentHit &dashboard)
{
    return u"/api/dashboards/uid/"_s + QString::fromLatin1(QUrl::toPercentEncoding(dashboard.uid));
}

/// Writes the dashboard in @p answer into @p folder; the whole file or none.
Result<void> writeFile(const QString &folder, const ContentHit &dashboard, const ApiAnswer &answer)
{
    const auto text = fileTextOf(viewOf(answer.body));
    if (!text)
        return tl::unexpected(text.error());
    return writeWhole(QDir(folder).filePath(fileNameOf(dashboard.title, dashboard.uid)), *text);
}

QString namesOf(const std::vector<ContentHit> &dashboards)
{
    QStringList names;
    for (const ContentHit &each : dashboards)
        names.append(each.title);
    return names.size() > 3 ? DashboardsPage::tr("%1 and %2 more").arg(names.first(3).join(u", "_s)).arg(names.size() - 3)
                            : names.join(u", "_s);
}

} // namespace

DashboardsPage::DashboardsPage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"dashboards"_s, tr("Dashboards"), tr("Content"), u"layout-dashboard"_s}, parent), m_client(client), m_jobs(jobs),
      m_tree(dashboardColumns()), m_view(new RowsView(m_tree, this)), m_preview(new DashboardPreview(client, this)),
      m_question(new Banner(this)), m_undo(new Banner(this)), m_conflict(new Banner(this))
{
    auto *bar = new FilterBar(*m_view, tr("Filter, such as tag:linux node"), this);
    makeActs(*bar);
    m_view->setRootIsDecorated(true);
    m_view->setWideColumn(0);
    m_view->setAccessibleName(tr("Dashboards"));
    m_view->setEmptyText(tr("No dashboards. Import one, or drop its file here."));
    auto *splitter = new QSplitter(this);
    splitter->addWidget(m_view);
    splitter->addWidget(m_preview);
    splitter->setStretchFactor(1, 1);
    splitter->setSizes({380, 900});
    splitter->setChildrenCollapsible(false);
    for (QWidget *part : std::initializer_list<QWidget *>{bar, m_question, m_undo, m_conflict})
        body().addWidget(part);
    body().addWidget(splitter, 1);
    connect(m_view, &RowsView::selectionMoved, this, &DashboardsPage::onSelection);
    connect(m_question, &Banner::acted, this, &DashboardsPage::deleteSelected);
    connect(m_undo, &Banner::acted, this, &DashboardsPage::undoDelete);
    connect(m_conflict, &Banner::acted, this, [this] {
        for (DashboardToImport &dashboard : m_conflicts)
            dashboard.overwrite = true;
        import(m_conflictNames, m_conflicts);
    });
    connect(m_preview, &DashboardPreview::ready, this, &DashboardsPage::setReady);
    setAcceptDrops(true);
    onSelection();
}

void DashboardsPage::makeActs(FilterBar &bar)
{
    const auto act = [&](const QString &text, const QString &iconName, void (DashboardsPage::*run)()) {
        auto *action = new QAction(icon(iconName), text, this);
        connect(action, &QAction::triggered, this, run);
        addAction(action);
        bar.add(action);
        return action;
    };
    act(tr("Import…"), u"download"_s, &DashboardsPage::chooseFiles);
    m_export = act(tr("Export…"), u"save"_s, &DashboardsPage::chooseFolder);
    m_delete = act(tr("Delete…"), u"trash-2"_s, &DashboardsPage::askToDelete);
    m_delete->setShortcut(QKeySequence::Delete);
    m_delete->setShortcutContext(Qt::WidgetWithChildrenShortcut);
}

void DashboardsPage::refresh()
{
    m_client.ask<std::vector<ContentHit>>({.path = u"/api/search?limit=5000"_s}, this, [this](const Result<std::vector<ContentHit>> &hits) {
        if (!hits)
            return setFailed(hits.error());
        const bool isFirst = m_tree.rowCount() == 0;
        m_tree.setRows(dashboardRows(*hits));
        if (isFirst)
            m_view->expandToDepth(0);
        const auto count = std::count_if(hits->begin(), hits->end(), [](const ContentHit &hit) { return hit.type == "dash-db"_L1; });
        Q_EMIT badgeChanged({QString::number(count)});
        if (isFirst && !m_view->selectionModel()->hasSelection()) {
            for (const ContentHit &hit : *hits) {
                if (hit.type == "dash-db"_L1) {
                    m_view->setCurrentIndex(m_view->rows().mapFromSource(m_tree.find(u"dashboard/"_s + hit.uid)));
                    break;
                }
            }
        }
        if (count == 0 || m_preview->isShown())
            setReady();
    });
}

std::vector<ContentHit> DashboardsPage::selected() const
{
    std::vector<ContentHit> found;
    const std::function<void(const QModelIndex &)> take = [&](const QModelIndex &index) {
        const auto hit = index.data(KeyedModel::ValueRole).value<ContentHit>();
        if (hit.type == "dash-db"_L1 && std::find(found.begin(), found.end(), hit) == found.end())
            found.push_back(hit);
        for (int row = 0; row < index.model()->rowCount(index); ++row)
            take(index.model()->index(row, 0, index));
    };
    for (const QModelIndex &index : m_view->selectionModel()->selectedRows())
        take(index);
    return found;
}

void DashboardsPage::onSelection()
{
    const auto dashboards = selected();
    m_export->setEnabled(!dashboards.empty());
    m_delete->setEnabled(!dashboards.empty());
    if (dashboards.size() == 1)
        m_preview->open(dashboards.front());
}

void DashboardsPage::chooseFiles()
{
    auto *dialog = new QFileDialog(this, tr("Import dashboards"), {}, tr("Dashboards (*.json)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    connect(dialog, &QFileDialog::filesSelected, this, &DashboardsPage::importFiles);
    dialog->open();
}

void DashboardsPage::dragEnterEvent(QDragEnterEvent *event)
{
    if (event->mimeData()->hasUrls())
        event->acceptProposedAction();
}

void DashboardsPage::dropEvent(QDropEvent *event)
{
    QStringList paths;
    for (const QUrl &url : event->mimeData()->urls())
        paths.append(url.toLocalFile());
    importFiles(paths);
}

void DashboardsPage::importFiles(const QStringList &paths)
{
    m_client.ask<std::vector<DataSourceReport>>(
        {.path = u"/api/datasources"_s}, this, [this, paths](const Result<std::vector<DataSourceReport>> &sources) {
            QStringList names;
            std::vector<DashboardToImport> dashboards;
            for (const QString &path : paths) {
                QFile file(path);
                const bool isOpen = file.open(QIODevice::ReadOnly) && file.size() <= greatestDashboard;
                const auto wanted =
                    isOpen ? importOf(viewOf(file.readAll()), sources.value_or(std::vector<DataSourceReport>()))
                           : Result<DashboardToImport>(
                                 fail(ErrorCode::InvalidInput, file.isOpen() ? tr("It is longer than 16 MB.") : file.errorString()));
                const QString name = QFileInfo(path).fileName();
                if (!wanted) {
                    m_jobs.fail(m_jobs.start(tr("Import %1").arg(name)), wanted.error());
                    continue;
                }
                names.append(name);
                dashboards.push_back(*wanted);
            }
            if (!dashboards.empty())
                import(names, dashboards);
        });
}

void DashboardsPage::import(const QStringList &names, const std::vector<DashboardToImport> &dashboards)
{
    m_conflict->clear();
    std::vector<Order> orders;
    for (std::size_t i = 0; i < dashboards.size(); ++i)
        orders.push_back({names[static_cast<qsizetype>(i)], ApiCall::order("POST", u"/api/dashboards/import"_s, jsonOf(dashboards[i]))});
    runOrders(m_client, m_jobs, this, tr("Import %1").arg(names.join(u", "_s)), orders,
              [this, names, dashboards](const OrderResults &results) {
                  m_conflictNames.clear();
                  m_conflicts.clear();
                  for (std::size_t i = 0; i < results.size(); ++i) {
                      if (!results[i] && results[i].error().code == ErrorCode::PreconditionFailed) {
                          m_conflictNames.append(names[static_cast<qsizetype>(i)]);
                          m_conflicts.push_back(dashboards[i]);
                      }
                  }
                  if (!m_conflicts.empty())
                      m_conflict->say(
                          State::Warning, {},
                          tr("There already: %1. The versions that are there stay in their history.").arg(m_conflictNames.join(u", "_s)),
                          tr("Replace"));
                  refresh();
              });
}

void DashboardsPage::chooseFolder()
{
    auto *dialog = new QFileDialog(this, tr("Export into a folder"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, this, &DashboardsPage::exportTo);
    dialog->open();
}

void DashboardsPage::exportTo(const QString &folder)
{
    const auto dashboards = selected();
    std::vector<Order> orders;
    for (const ContentHit &each : dashboards)
        orders.push_back({each.title, {.path = pathOf(each) + "?apiVersion=stored"_L1}, [folder, each](const ApiAnswer &answer) {
                              return writeFile(folder, each, answer);
                          }});
    runOrders(m_client, m_jobs, this, tr("Export %1 to %2").arg(namesOf(dashboards), folder), orders, {});
}

void DashboardsPage::askToDelete()
{
    m_toDelete = selected();
    m_question->say(State::Warning, {}, tr("Delete %1?").arg(namesOf(m_toDelete)), tr("Delete"));
}

/// Each is read before it is deleted, so that it can come back.
void DashboardsPage::deleteSelected()
{
    m_question->clear();
    const auto deleted = std::make_shared<std::vector<Deleted>>();
    std::vector<Order> orders;
    for (const ContentHit &each : std::exchange(m_toDelete, {})) {
        orders.push_back(
            {each.title, {.path = pathOf(each) + "?apiVersion=stored"_L1}, [deleted, each](const ApiAnswer &answer) -> Result<void> {
                 return fileTextOf(viewOf(answer.body)).map([&](const std::string &text) {
                     deleted->push_back(
                         {{.dashboard = {text}, .folderUid = each.folderUid, .overwrite = false, .message = tr("Deletion undone")},
                          each.title});
                 });
             }});
        orders.push_back({.about = each.title, .call = ApiCall::order("DELETE", pathOf(each)), .needsTheOneBefore = true});
    }
    runOrders(m_client, m_jobs, this, tr("Delete dashboards"), orders, [this, deleted](const OrderResults &results) {
        m_deleted = std::make_shared<std::vector<Deleted>>();
        for (std::size_t i = 1, next = 0; i < results.size(); i += 2) {
            if (results[i - 1] && results[i])
                m_deleted->push_back((*deleted)[next]);
            next += results[i - 1] ? 1 : 0;
        }
        if (!m_deleted->empty())
            m_undo->say(State::Info, {},
                        tr("Deleted: %1. Undo brings the newest version back, without its history.").arg(m_deleted->size()), tr("Undo"));
        refresh();
    });
}

void DashboardsPage::undoDelete()
{
    m_undo->clear();
    std::vector<Order> orders;
    for (const Deleted &each : *std::exchange(m_deleted, std::make_shared<std::vector<Deleted>>()))
        orders.push_back({each.title, ApiCall::order("POST", u"/api/dashboards/db"_s, jsonOf(each.dashboard))});
    runOrders(m_client, m_jobs, this, tr("Bring deleted dashboards back"), orders, [this](const OrderResults &) { refresh(); });
}

} // namespace mdash::console

#include "moc_dashboardspage.cpp"
