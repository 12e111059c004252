#include "pages/licence/licencepage.h"

#include "client/fileio.h"
#include "languages/servertexts.h"
#include "models/licencetexts.h"
#include "models/writerequests.h"
#include "pages/licence/licenceinstallform.h"
#include "pages/licence/licencerows.h"
#include "pages/licence/licenceusageview.h"
#include "widgets/banner.h"
#include "widgets/buttons.h"
#include "widgets/card.h"
#include "widgets/filechoice.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QDragEnterEvent>
#include <QGridLayout>
#include <QMimeData>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

const QString licencePath = u"/api/licensing/token"_s;

QWidget *createCard(const QString &title, QWidget *content, int stretch = 1)
{
    auto *card = new Card(title, content->parentWidget());
    card->body().addWidget(content, stretch);
    card->body().addStretch();
    return card;
}

void showLicenceRows(RowsView &view, KeyedModel &model, const Result<std::vector<Row>> &rows, const QString &emptyText)
{
    if (!rows)
        return showFailure(view, rows.error());
    setFreshness(view, Freshness::Fresh);
    view.setEmptyText(emptyText);
    model.setRows(*rows);
}

QString droppedFile(const QDropEvent &event)
{
    return event.mimeData()->urls().value(0).toLocalFile();
}

} // namespace

LicencePage::LicencePage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"licence"_s, tr("Licence"), tr("System"), u"shield-check"_s}, parent), m_client(client), m_jobs(jobs),
      m_nodeStatuses(nodeStatusColumns()), m_history(licenceEventColumns()), m_state(new Banner(this)), m_prompt(new Banner(this)),
      m_facts(new FactList(this)), m_form(new LicenceInstallForm(client, jobs, this)),
      m_nodeStatusesView(new RowsView(m_nodeStatuses, this)), m_historyView(new RowsView(m_history, this)),
      m_usage(new LicenceUsageView(this))
{
    body().addWidget(m_state);
    body().addWidget(m_prompt);
    body().addWidget(createCards(), 1);
    addPageAction(addAction(icon(u"download"_s), tr("Save request file…"), this, &LicencePage::chooseRequestFile));
    m_remove = destructive(changesCluster(addAction(icon(u"trash-2"_s), tr("Remove licence…"), this, &LicencePage::confirmRemove)));
    m_remove->setEnabled(false);
    addPageAction(needsPermission(m_remove, u"licensing:delete"_s));
    connect(m_prompt, &Banner::actionTriggered, this, &LicencePage::remove);
    connect(m_state, &Banner::actionTriggered, this, &LicencePage::chooseRequestFile);
    connect(m_form, &LicenceInstallForm::installed, this, &LicencePage::refresh);
    setAcceptDrops(true);
}

QWidget *LicencePage::createCards()
{
    m_nodeStatusesView->setAccessibleName(tr("Licence status per running node"));
    m_nodeStatusesView->setWideColumn(0);
    m_historyView->setAccessibleName(tr("History"));
    m_historyView->setWideColumn(2);
    m_historyView->sortByColumn(0, Qt::DescendingOrder);
    m_usage->setMinimumHeight(13 * fontMetrics().lineSpacing());
    for (RowsView *view : {m_nodeStatusesView, m_historyView}) {
        view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
        view->setMinimumHeight(8 * fontMetrics().lineSpacing());
    }
    auto *cards = new QWidget(this);
    auto *grid = new QGridLayout(cards);
    grid->setContentsMargins({});
    grid->addWidget(createCard(tr("Current licence"), m_facts, 0), 0, 0);
    grid->addWidget(createCard(tr("Install licence"), m_form), 0, 1);
    grid->addWidget(createCard(tr("Licence status per running node"), m_nodeStatusesView), 1, 0);
    grid->addWidget(createCard(tr("Active users"), m_usage), 1, 1);
    grid->addWidget(createCard(tr("History"), m_historyView), 2, 0, 1, 2);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 1);
    grid->setRowStretch(2, 1);
    return scrollable(cards);
}

void LicencePage::refresh()
{
    m_client.fetch<LicenceReport>({.path = licencePath}, this, [this](const Result<LicenceReport> &licence) {
        if (!licence)
            return setFailed(licence.error());
        const bool isAnother = licence->version != m_licence.version;
        showLicence(*licence);
        fetchDetails();
        if (isAnother) {
            m_prompt->clear(); // the confirmation referred to the previous licence
            m_form->fetchPreview();
        }
    });
}

void LicencePage::refreshBadge()
{
    m_client.fetch<LicenceReport>({.path = licencePath}, this, [this](const Result<LicenceReport> &licence) {
        if (licence)
            showBadge(*licence);
    });
}

template<typename Type>
void LicencePage::fetchDetail(const QString &path, std::function<void(const Result<Type> &)> take)
{
    ++m_openDetails;
    m_client.fetch<Type>({.path = path}, this, [this, take = std::move(take)](const Result<Type> &response) {
        take(response);
        if (--m_openDetails == 0)
            setReady();
    });
}

void LicencePage::fetchDetails()
{
    fetchDetail<LicenceNodeStatusList>(u"/api/licensing/nodes"_s, [this](const Result<LicenceNodeStatusList> &nodeStatuses) {
        showLicenceRows(*m_nodeStatusesView, m_nodeStatuses, nodeStatuses.map(nodeStatusRows), tr("No node is running."));
    });
    fetchDetail<LicenceHistory>(u"/api/licensing/history"_s, [this](const Result<LicenceHistory> &history) {
        showLicenceRows(*m_historyView, m_history, history.map(licenceEventRows), tr("Installed and removed licences will appear here."));
    });
    if (m_licence.state != "valid"_L1)
        return m_usage->showUsage(fail(ErrorCode::Forbidden, tr("With a valid licence, the active users of each day appear here.")));
    fetchDetail<LicenceUsage>(u"/api/licensing/usage"_s, [this](const Result<LicenceUsage> &usage) { m_usage->showUsage(usage); });
}

void LicencePage::showLicence(const LicenceReport &licence)
{
    m_licence = licence;
    const LicenceSummary summary = summariseLicence(licence);
    const bool needsAnother = summary.state == State::Warning || summary.state == State::Down;
    const bool isInstalled = licence.state != "none"_L1;
    m_state->showMessage(summary.state, isInstalled || trustsNoKey(licence) ? summary.word : QString(),
                         (serverText(licence.message) + u' ' + serverText(licence.warning)).trimmed(),
                         needsAnother && !trustsNoKey(licence) ? tr("Save request file…") : QString());
    m_facts->setFacts(licenceFacts(licence, summary.left));
    m_remove->setEnabled(isInstalled || licence.next);
    showBadge(licence);
}

void LicencePage::showBadge(const LicenceReport &licence)
{
    const LicenceSummary summary = summariseLicence(licence);
    Q_EMIT badgeChanged({summary.state == State::Warning ? summary.badge : QString(),
                         summary.state == State::Ok || summary.state == State::Info ? State::None : summary.state});
}

void LicencePage::chooseRequestFile()
{
    chooseFileToWrite(this, tr("Request file"), u"licence-request.json"_s, [this](const QString &path) { saveRequest(path); });
}

void LicencePage::saveRequest(const QString &path)
{
    const auto write = [path](const ApiResponse &response) { return writeAtomically(path, response.body.toStdString()); };
    runBatch(m_client, m_jobs, this, tr("Save a request file"), {{path, {.path = u"/api/licensing/request"_s}, write}},
             [this, path](const BatchResults &results) {
                 if (results.empty())
                     return;
                 if (!results.front())
                     return m_prompt->showMessage(State::Warning, {}, results.front().error().detail);
                 m_prompt->showMessage(State::Info, {},
                                       tr("Send %1 to the licence issuer, then drop the licence file on this page.").arg(path));
             });
}

void LicencePage::dragEnterEvent(QDragEnterEvent *event)
{
    if (!droppedFile(*event).isEmpty())
        event->acceptProposedAction();
}

void LicencePage::dropEvent(QDropEvent *event)
{
    m_form->readFile(droppedFile(*event));
}

void LicencePage::confirmRemove()
{
    const bool hasOnlyNext = m_licence.next && m_licence.state == "none"_L1;
    const QString company = hasOnlyNext ? m_licence.next->company : m_licence.company;
    QString impact = tr("Scheduled reports pause and are kept. Dashboards and alerts keep working.");
    if (m_licence.next && !hasOnlyNext)
        impact += u'\n' + tr("The next licence is removed too.");
    m_prompt->confirmDestructive(tr("Remove the licence of %1 from all nodes?").arg(company), impact, tr("Remove licence"),
                                 company.trimmed().isEmpty() ? m_licence.instance : company);
}

void LicencePage::remove()
{
    m_prompt->clear();
    runBatch(m_client, m_jobs, this, tr("Remove the licence"),
             {{m_licence.company, ApiCall::submit("DELETE", licencePath, jsonOf(LicenceRemoval{m_licence.instance}))}},
             [this](const BatchResults &results) {
                 if (!results.empty() && !results.front())
                     m_prompt->showMessage(State::Warning, {}, results.front().error().detail);
                 refresh();
             });
}

} // namespace mdash::console

#include "moc_licencepage.cpp"
