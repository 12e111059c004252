#include "pages/licence/licencepage.h"

#include "client/servertext.h"
#include "client/wholefile.h"
#include "models/licencetexts.h"
#include "models/orders.h"
#include "models/texts.h"
#include "pages/licence/licenceinstallform.h"
#include "pages/licence/licencerows.h"
#include "pages/licence/licenceusageview.h"
#include "widgets/banner.h"
#include "widgets/filechoice.h"
#include "widgets/rowsview.h"

#include <QAction>
#include <QDateTime>
#include <QDragEnterEvent>
#include <QFormLayout>
#include <QLabel>
#include <QMimeData>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

const QString licencePath = u"/api/licensing/token"_s;

QFrame *makeCard(const QString &title, QWidget *content)
{
    auto *frame = new QFrame(content->parentWidget());
    frame->setFrameShape(QFrame::StyledPanel);
    frame->setAutoFillBackground(true);
    frame->setBackgroundRole(QPalette::Base);
    auto *heading = new QLabel(title, frame);
    QFont strong;
    strong.setWeight(QFont::DemiBold);
    heading->setFont(strong);
    auto *layout = new QVBoxLayout(frame);
    layout->addWidget(heading);
    layout->addWidget(content, 1);
    return frame;
}

QString orDash(const QString &text)
{
    return text.isEmpty() ? u"–"_s : text;
}

QString droppedFile(const QDropEvent &event)
{
    return event.mimeData()->urls().value(0).toLocalFile();
}

} // namespace

LicencePage::LicencePage(ClusterClient &client, Jobs &jobs, QWidget *parent)
    : Page({u"licence"_s, tr("Licence"), tr("System"), u"shield-check"_s}, parent), m_client(client), m_jobs(jobs),
      m_beliefs(beliefColumns()), m_history(licenceEventColumns()), m_state(new Banner(this)), m_question(new Banner(this)),
      m_form(new LicenceInstallForm(client, jobs, this)), m_beliefsView(new RowsView(m_beliefs, this)),
      m_historyView(new RowsView(m_history, this)), m_usage(new LicenceUsageView(this))
{
    body().addWidget(m_state);
    body().addWidget(m_question);
    body().addWidget(makeCards(), 1);
    auto *request = new QAction(tr("Save a licence request file…"), this);
    addAction(request);
    connect(request, &QAction::triggered, this, &LicencePage::chooseRequestFile);
    auto *escape = new QShortcut(QKeySequence::Cancel, this, m_question, &Banner::clear);
    escape->setContext(Qt::WidgetWithChildrenShortcut);
    connect(m_question, &Banner::acted, this, &LicencePage::remove);
    connect(m_state, &Banner::acted, this, &LicencePage::chooseRequestFile);
    connect(m_form, &LicenceInstallForm::installed, this, &LicencePage::refresh);
    setAcceptDrops(true);
}

QWidget *LicencePage::makeCards()
{
    m_beliefsView->setAccessibleName(tr("What each node believes"));
    m_beliefsView->setWideColumn(4);
    m_historyView->setAccessibleName(tr("History"));
    m_historyView->setWideColumn(2);
    m_historyView->sortByColumn(0, Qt::DescendingOrder);
    m_usage->setMinimumHeight(13 * fontMetrics().lineSpacing());
    for (RowsView *view : {m_beliefsView, m_historyView}) {
        view->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
        view->setMinimumHeight(8 * fontMetrics().lineSpacing());
    }
    auto *cards = new QWidget(this);
    auto *grid = new QGridLayout(cards);
    grid->setContentsMargins({});
    grid->setSpacing(10);
    grid->addWidget(makeCard(tr("Present licence"), makeFacts()), 0, 0);
    grid->addWidget(makeCard(tr("Another licence"), m_form), 0, 1);
    grid->addWidget(makeCard(tr("What each node believes"), m_beliefsView), 1, 0);
    grid->addWidget(makeCard(tr("Active users"), m_usage), 1, 1);
    grid->addWidget(makeCard(tr("History"), m_historyView), 2, 0, 1, 2);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 1);
    grid->setRowStretch(2, 1);
    auto *area = new QScrollArea(this);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->setWidget(cards);
    return area;
}

QWidget *LicencePage::makeFacts()
{
    auto *facts = new QWidget(this);
    auto *form = new QFormLayout;
    form->setHorizontalSpacing(24);
    const auto row = [&](const QString &title) {
        auto *value = new QLabel(u"–"_s, facts);
        value->setTextFormat(Qt::PlainText);
        value->setWordWrap(true);
        value->setTextInteractionFlags(Qt::TextSelectableByMouse);
        form->addRow(title, value);
        return value;
    };
    m_company = row(tr("Customer"));
    m_instance = row(tr("For"));
    m_from = row(tr("Valid from"));
    m_until = row(tr("Valid until"));
    m_allows = row(tr("Allows"));
    m_afterwards = row(tr("When it ends"));
    m_installed = row(tr("Installed"));
    m_id = row(tr("Number"));
    auto *request = new QPushButton(tr("Save a re&quest file…"), facts);
    request->setToolTip(tr("For the vendor, who answers with a licence file. Neither needs the internet here."));
    m_remove = changesCluster(new QPushButton(tr("&Remove…"), facts));
    m_remove->setEnabled(false);
    auto *buttons = new QHBoxLayout;
    buttons->addWidget(request);
    buttons->addStretch();
    buttons->addWidget(m_remove);
    auto *layout = new QVBoxLayout(facts);
    layout->setContentsMargins({});
    layout->addLayout(form);
    layout->addStretch();
    layout->addLayout(buttons);
    connect(request, &QPushButton::clicked, this, &LicencePage::chooseRequestFile);
    connect(m_remove, &QPushButton::clicked, this, &LicencePage::askToRemove);
    return facts;
}

void LicencePage::refresh()
{
    m_client.ask<LicenceReport>({.path = licencePath}, this, [this](const Result<LicenceReport> &licence) {
        if (!licence)
            return setFailed(licence.error());
        const bool isAnother = licence->version != m_licence.version;
        showLicence(*licence);
        askDetails();
        if (isAnother) {
            m_question->clear(); // it was about the one before
            m_form->askPreview();
        }
    });
}

void LicencePage::refreshBadge()
{
    m_client.ask<LicenceReport>({.path = licencePath}, this, [this](const Result<LicenceReport> &licence) {
        if (licence)
            showBadge(*licence);
    });
}

template<typename Type>
void LicencePage::askDetail(const QString &path, std::function<void(const Result<Type> &)> take)
{
    ++m_openDetails;
    m_client.ask<Type>({.path = path}, this, [this, take = std::move(take)](const Result<Type> &answer) {
        const bool isUnknown = !answer && answer.error().code == ErrorCode::NotFound;
        take(isUnknown ? Result<Type>(fail(ErrorCode::NotFound, tr("This node's release does not tell that."))) : answer);
        if (--m_openDetails == 0)
            setReady();
    });
}

void LicencePage::askDetails()
{
    askDetail<LicenceBeliefList>(u"/api/licensing/nodes"_s, [this](const Result<LicenceBeliefList> &beliefs) {
        m_beliefsView->setEmptyText(beliefs ? QString() : beliefs.error().detail);
        m_beliefs.setRows(beliefRows(beliefs.value_or(LicenceBeliefList{})));
    });
    askDetail<LicenceHistory>(u"/api/licensing/history"_s, [this](const Result<LicenceHistory> &history) {
        m_historyView->setEmptyText(history ? tr("Licences that are installed or removed will stand here.") : history.error().detail);
        if (history)
            m_history.setRows(licenceEventRows(*history));
    });
    if (m_licence.state != "valid"_L1)
        return m_usage->showUsage(fail(ErrorCode::Forbidden, tr("With a valid licence, the active users of each day stand here.")));
    askDetail<LicenceUsage>(u"/api/licensing/usage"_s, [this](const Result<LicenceUsage> &usage) { m_usage->showUsage(usage); });
}

void LicencePage::showLicence(const LicenceReport &licence)
{
    m_licence = licence;
    const LicenceVerdict verdict = verdictOn(licence, QDateTime::currentMSecsSinceEpoch());
    const bool needsAnother = verdict.state == State::Warning || verdict.state == State::Down;
    const bool isInstalled = licence.state != "none"_L1;
    m_state->say(verdict.state, isInstalled ? verdict.word : QString(),
                 (serverText(licence.message) + u' ' + serverText(licence.warning)).trimmed(),
                 needsAnother ? tr("Request another…") : QString());
    const bool isCutShort = licence.graceUntil > 0 && licence.graceUntil < licence.exp;
    const QString end = isCutShort ? tr("%1; under this name until %2").arg(licenceDayText(licence.exp), licenceDayText(licence.graceUntil))
                                   : licenceDayText(licence.exp);
    m_company->setText(orDash(licence.company));
    m_instance->setText(licence.sub.isEmpty() ? licence.instance : licence.sub);
    m_from->setText(licenceDayText(licence.nbf));
    m_until->setText(verdict.left.isEmpty() ? end : tr("%1 (%2)").arg(end, verdict.left));
    m_allows->setText(licenceFeaturesText(licence));
    m_afterwards->setText(licence.state == "valid"_L1 ? tr("Only that is hidden. Dashboards and alerts go on.") : u"–"_s);
    m_installed->setText(isInstalled ? tr("%1, by %2").arg(timeText(licence.installedAt), licence.installedBy) : u"–"_s);
    m_id->setText(orDash(licence.jti));
    m_remove->setEnabled(isInstalled);
    showBadge(licence);
}

void LicencePage::showBadge(const LicenceReport &licence)
{
    const LicenceVerdict verdict = verdictOn(licence, QDateTime::currentMSecsSinceEpoch());
    Q_EMIT badgeChanged({verdict.state == State::Warning ? verdict.badge : QString(),
                         verdict.state == State::Ok || verdict.state == State::Info ? State::None : verdict.state});
}

void LicencePage::chooseRequestFile()
{
    chooseFileToWrite(this, tr("Request file"), u"licence-request.json"_s, [this](const QString &path) { saveRequest(path); });
}

void LicencePage::saveRequest(const QString &path)
{
    const auto write = [path](const ApiAnswer &answer) { return writeWhole(path, answer.body.toStdString()); };
    runOrders(m_client, m_jobs, this, tr("Save a request file"), {{path, {.path = u"/api/licensing/request"_s}, write}},
              [this, path](const OrderResults &results) {
                  if (results.empty())
                      return;
                  if (!results.front())
                      return m_question->say(State::Warning, {}, results.front().error().detail);
                  m_question->say(State::Info, {}, tr("Send %1 to the vendor, and drop the answer on this page.").arg(path));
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

void LicencePage::askToRemove()
{
    m_question->askToDestroy(tr("Remove the licence of %1 from all nodes?").arg(m_licence.company),
                             tr("What it allows is hidden then; dashboards and alerts go on. Esc keeps it."), tr("Remove it"),
                             m_licence.company.trimmed().isEmpty() ? m_licence.instance : m_licence.company);
}

void LicencePage::remove()
{
    m_question->clear();
    runOrders(m_client, m_jobs, this, tr("Remove the licence"),
              {{m_licence.company, ApiCall::order("DELETE", licencePath, jsonOf(LicenceRemoval{m_licence.instance}))}},
              [this](const OrderResults &results) {
                  if (!results.empty() && !results.front())
                      m_question->say(State::Warning, {}, results.front().error().detail);
                  refresh();
              });
}

} // namespace mdash::console

#include "moc_licencepage.cpp"
