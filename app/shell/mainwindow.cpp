#include "shell/mainwindow.h"

#include "client/fileio.h"
#include "languages/language.h"
#include "models/supportbundle.h"
#include "models/texts.h"
#include "shell/clusterbar.h"
#include "shell/connectionbanner.h"
#include "shell/connectpanel.h"
#include "shell/help.h"
#include "shell/jobsdock.h"
#include "shell/logdock.h"
#include "shell/navigation.h"
#include "shell/organisationbutton.h"
#include "shell/receipt.h"
#include "shell/shortcutsheet.h"
#include "shell/statusline.h"
#include "shell/tablecommands.h"
#include "shell/taborder.h"
#include "shell/writebar.h"
#include "widgets/buttons.h"
#include "widgets/discardprompt.h"
#include "widgets/filechoice.h"
#include "widgets/placement.h"
#include "widgets/rowsview.h"

#include <QApplication>
#include <QClipboard>
#include <QCloseEvent>
#include <QDateTime>
#include <QEvent>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

using Phase = ConnectionState::Phase;

MainWindow::MainWindow(const Profile &profile, ClusterClient &client, WriteGuard &guard, ClusterStatusFeed &statusFeed, Jobs &jobs,
                       Preferences &preferences, PageSource pages)
    : m_profile(profile), m_client(client), m_statusFeed(statusFeed), m_jobs(jobs), m_log(client), m_preferences(preferences),
      m_pageRegistry(std::move(pages)), m_navigation(new Navigation(this)), m_tabs(new PageTabs(m_pageRegistry, this)),
      m_connect(new ConnectPanel(client, profile, this)), m_receipt(new Receipt(m_tabs)), m_status(new StatusLine(this)),
      m_menus(*this, preferences, m_pageRegistry.source().ids), m_clock(client, statusFeed, m_pageRegistry, *m_tabs, preferences),
      m_table(*m_tabs), m_search(m_pageRegistry, *m_tabs)
{
    setWindowTitle(tr("%1 – Metrics Dashboard Console").arg(profile.name));
    if (guard.policy() == WriteGuard::Policy::Never)
        markReadOnly(*this, tr("This window is read-only because of its profile or the --readonly option."));
    if (profile.environment == Environment::Production)
        markProduction(*this);
    QDockWidget &navigation = createCentre(guard, statusFeed);
    createToolBar(profile, guard, statusFeed);
    createDocks();
    setStatusBar(m_status);
    resizeWithinScreen(*this, {1280, 800});
    m_layouts = std::make_unique<Layouts>(*this, navigation, m_pageRegistry, *m_tabs, preferences.folder());
    m_layouts->connectTo(m_menus);
    connectWindowCommands(guard);
    connectNavigationCommands();
    connectTableCommands(m_menus, m_table);
    listen(statusFeed);
    followConnection();
}

QDockWidget &MainWindow::createCentre(WriteGuard &guard, ClusterStatusFeed &statusFeed)
{
    auto *right = new QWidget(this);
    auto *column = new QVBoxLayout(right);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(new ConnectionBanner(m_client, statusFeed, this));
    m_tabs->setMinimumHeight(100); // overrides the page's minimum, so that a prompt or a dock does not enlarge the window
    column->addWidget(m_tabs, 1);
    m_organisation = new OrganisationButton(m_client, m_jobs, *this);
    column->addWidget(m_organisation->banner());
    column->addWidget(new WriteBar(guard, m_jobs, m_profile.name, this));
    column->addWidget(m_connect);
    setCentralWidget(right);
    auto *dock = new QDockWidget(m_navigation->accessibleName(), this); // so that the docks at the bottom do not cover it
    dock->setObjectName(u"navigation"_s);
    dock->setFeatures(QDockWidget::NoDockWidgetFeatures);
    dock->setTitleBarWidget(new QWidget(dock));
    new QVBoxLayout(dock->titleBarWidget());
    dock->titleBarWidget()->layout()->setContentsMargins({});
    dock->setWidget(m_navigation);
    addDockWidget(Qt::LeftDockWidgetArea, dock);
    setCorner(Qt::BottomLeftCorner, Qt::LeftDockWidgetArea);
    return *dock;
}

void MainWindow::createToolBar(const Profile &profile, WriteGuard &guard, ClusterStatusFeed &statusFeed)
{
    auto *bar = new ClusterBar(profile, m_client, statusFeed, guard, this);
    bar->addCommands(m_menus, m_preferences);
    bar->insertWidget(bar->actions().value(1), m_organisation); // after the cluster's name
    connect(m_organisation, &OrganisationButton::switched, &m_pageRegistry, [this] { renewPages(); });
    addToolBar(bar);
    connect(&m_clock, &RefreshScheduler::ticked, bar, &ClusterBar::showHealth);
    connect(bar, &ClusterBar::clustersRequested, this, &MainWindow::clustersRequested);
}

void MainWindow::createDocks()
{
    const auto add = [this](Qt::DockWidgetArea area, QDockWidget *dock) {
        addDockWidget(area, dock);
        dock->hide();
        QAction &toggle = m_menus.action(dock->objectName());
        toggle.setCheckable(true);
        connect(&toggle, &QAction::triggered, dock, &QWidget::setVisible);
        connect(&toggle, &QAction::triggered, dock, &QWidget::raise);
        connect(&toggle, &QAction::triggered, dock, [area, dock](bool isShown) {
            if (auto *list = dock->findChild<RowsView *>(); list && isShown && area == Qt::BottomDockWidgetArea)
                list->setFocus();
        });
        connect(dock->toggleViewAction(), &QAction::toggled, &toggle, &QAction::setChecked);
    };
    auto *jobs = new JobsDock(m_jobs, *m_receipt, this);
    auto *log = new LogDock(m_log, m_menus.action(u"support-bundle"_s), this);
    connect(jobs, &JobsDock::reported, m_status, [this](const QString &text) { m_status->showMessage(text, 8'000); });
    add(Qt::BottomDockWidgetArea, jobs);
    add(Qt::BottomDockWidgetArea, log);
    tabifyDockWidget(jobs, log);
    add(Qt::RightDockWidgetArea, new ShortcutSheet(m_preferences, *m_tabs, this));
}

void MainWindow::connectWindowCommands(WriteGuard &guard)
{
    m_menus.on(u"clusters"_s, [this] { Q_EMIT clustersRequested(); });
    m_menus.on(u"open-writing"_s, [&guard] { guard.fetch(); });
    reserveShortcut(m_menus.action(u"open-writing"_s), *this);
    m_menus.on(u"close-writing"_s, [&guard] { guard.close(); });
    for (const QString &id : {u"open-writing"_s, u"close-writing"_s})
        m_menus.action(id).setVisible(guard.policy() == WriteGuard::Policy::RequiresReason);
    m_menus.on(u"close-window"_s, [this] { close(); });
    m_menus.on(u"quit"_s, &QApplication::quit);
    m_menus.on(u"support-bundle"_s, [this] {
        chooseFileToWrite(this, tr("Create a support bundle"), u"support-bundle.json"_s,
                          [this](const QString &path) { saveSupportBundle(path); });
    });
    m_menus.on(u"manual"_s, [this] { showManual(*this); });
    m_menus.on(u"about"_s, [this] { showAbout(*this); });
    m_menus.on(u"refresh"_s, [this] { m_clock.now(); });
    m_menus.action(u"pause"_s).setCheckable(true);
    connect(&m_menus.action(u"pause"_s), &QAction::toggled, &m_clock, &RefreshScheduler::setPaused);
    m_menus.on(u"larger"_s, [this] { m_preferences.step(u"font"_s, 1); });
    m_menus.on(u"smaller"_s, [this] { m_preferences.step(u"font"_s, -1); });
    m_menus.on(u"usual-size"_s, [this] { m_preferences.choose(u"font"_s, u"100"_s); });
}

void MainWindow::connectNavigationCommands()
{
    const auto returnTo = [this](const std::optional<PageUrl> &place) {
        if (place)
            m_tabs->go(*place);
        m_tabs->focusPage();
        followNavigation();
    };
    m_menus.on(u"back"_s, [this, returnTo] { returnTo(m_history.back(m_tabs->url())); });
    m_menus.on(u"forward"_s, [this, returnTo] { returnTo(m_history.forward(m_tabs->url())); });
    m_menus.on(u"new-tab"_s, [this] { m_tabs->open(m_tabs->url()); });
    m_menus.on(u"close-tab"_s, [this] { m_tabs->closeCurrent(); });
    m_menus.on(u"reopen-tab"_s, [this] { m_tabs->reopen(); });
    m_menus.on(u"next-tab"_s, [this] { m_tabs->step(1); });
    m_menus.on(u"previous-tab"_s, [this] { m_tabs->step(-1); });
    m_menus.on(u"search"_s, [this] { m_search.open(); });
    m_menus.on(u"address"_s, [this] { m_search.open(url().text()); });
    m_menus.on(u"copy-address"_s, [this] {
        QApplication::clipboard()->setText(url().text());
        m_status->showMessage(tr("Copied %1").arg(url().text()), 4'000);
    });
    connect(&m_menus, &WindowMenus::pageChosen, this, [this](const QString &id) { navigateTo({.page = id}, false); });
    connect(m_navigation, &Navigation::pageEntered, m_tabs, &PageTabs::focusPage);
    connect(&m_search, &WindowSearch::placeChosen, this, &MainWindow::navigateTo);
    connect(m_navigation, &Navigation::chosen, &m_pageRegistry, [this](const QString &id) { go(id); });
    connect(m_navigation, &Navigation::badgeChosen, &m_pageRegistry, [this](const QString &id, const QString &filter) {
        go(id);
        m_pageRegistry.page(id).showFiltered(filter);
    });
}

// Signals from child widgets use a member as their context, because the children outlive the members.
void MainWindow::listen(ClusterStatusFeed &statusFeed)
{
    connect(m_connect, &ConnectPanel::failed, this, &MainWindow::notify);
    connect(m_layouts.get(), &Layouts::failed, this, &MainWindow::notify);
    connect(&m_preferences, &Preferences::saveFailed, this, &MainWindow::notify);
    connect(&m_pageRegistry, &PageRegistry::created, this, &MainWindow::adopt);
    connect(m_tabs, &PageTabs::tabsChanged, &m_pageRegistry, [this] { followNavigation(); });
    connect(&m_clock, &RefreshScheduler::ticked, this, &MainWindow::showStatus);
    connect(&m_clock, &RefreshScheduler::badgeRequested, m_navigation, &Navigation::expectBadge);
    connect(&m_client, &ClusterClient::stateChanged, this, &MainWindow::followConnection);
    connect(&statusFeed, &ClusterStatusFeed::changed, this, [this, &statusFeed] {
        if (const MemberReport *node = statusFeed.respondingNode())
            m_status->showVersion(node->version);
        showStatus();
    });
    connect(&m_client, &ClusterClient::failedOver, this, [this](const QString &from, const QString &to) {
        if (!from.isEmpty() && from != to)
            m_status->showMessage(tr("Switched from %1 to %2 at %3.").arg(from, to, timeText(QDateTime::currentMSecsSinceEpoch())), 10'000);
    });
    connect(&m_preferences, &Preferences::changed, this, [this](const QString &id) {
        if (id != "language"_L1)
            return;
        const Language chosen(QStringList{m_preferences.value(id)} + QLocale::system().uiLanguages());
        m_status->showMessage(chosen.translate("Language", "The language changes at the next start of the console."), 10'000);
    });
}

void MainWindow::adopt(Page *page, int rank)
{
    connect(page, &Page::progressChanged, &m_pageRegistry, [this] { showStatus(); });
    connect(page, &Page::pageRequested, &m_pageRegistry,
            [this](const QString &id, const QString &object) { navigateTo({{}, id, object}, false); });
    connect(page, &Page::badgeChanged, &m_pageRegistry, [this, page](const Badge &badge) { m_status->showDrafts(*page, badge.drafts); });
    QList<PagePlacement> places;
    std::ranges::transform(m_pageRegistry.pages(), std::back_inserter(places), &Page::place);
    for (Page *each : m_tabs->findChildren<Page *>(Qt::FindDirectChildrenOnly))
        each->showSections(places);
    if (rank < 0)
        return;
    if (!m_listedRanks.contains(rank)) {
        m_listedRanks.insert(rank);
        m_navigation->add(page->place(), rank);
        m_menus.addPage(page->place(), rank);
        guardPage(page->place().id, rank);
        m_navigation->setCurrent(m_tabs->url().page); // a section may have opened before its page was listed
    }
    connect(page, &Page::badgeChanged, &m_pageRegistry,
            [this, id = page->place().id](const Badge &badge) { m_navigation->setBadge(id, badge); });
}

/// The navigation follows the page's entry in the Go menu, which is disabled while the user lacks the permission.
void MainWindow::guardPage(const QString &id, int rank)
{
    QAction *entry = &m_menus.pageAction(rank);
    const auto require = [this, id, entry] { needsPermission(entry, m_routes.forAnyOf(m_pageRegistry.source().routes.value(id))); };
    connect(&m_routes, &RoutePermissions::loaded, entry, require);
    require();
    const auto follow = [this, id, entry] {
        m_navigation->setForbidden(id, entry->isEnabled() ? QString() : entry->toolTip());
        m_clock.setPermitted(id, entry->isEnabled());
        if (!entry->isEnabled() && m_isAtDefaultPage && m_tabs->url().page == id) {
            m_isAtDefaultPage = false;
            m_tabs->go({.page = m_pageRegistry.source().fallback});
            followNavigation();
        }
    };
    connect(entry, &QAction::changed, &m_pageRegistry, follow);
    follow();
}

/// Recreates the pages, so that they cannot show or write back data from the previous organisation.
void MainWindow::renewPages()
{
    const QString shown = m_tabs->url().page;
    m_navigation->forgetBadges();
    m_pageRegistry.discard();
    m_history = {};
    go(shown);
    m_pageRegistry.createInBackground();
}

PageUrl MainWindow::url() const
{
    PageUrl here = m_tabs->url();
    here.profile = m_profile.name;
    return here;
}

void MainWindow::navigateTo(const PageUrl &url, bool inTab)
{
    if (!url.profile.isEmpty() && url.profile != m_profile.name)
        Q_EMIT urlRequested(url);
    else if (inTab)
        m_tabs->open(url);
    else
        visit(url);
    m_tabs->focusPage();
}

void MainWindow::visit(const PageUrl &url)
{
    const PageUrl before = m_tabs->url();
    m_isAtDefaultPage = url.page.isEmpty();
    m_tabs->go(url);
    if (!before.page.isEmpty() && before != m_tabs->url())
        m_history.leave(before);
    followNavigation();
}

void MainWindow::followNavigation()
{
    if (std::exchange(m_followedPage, m_tabs->url().page) != m_tabs->url().page && m_receipt->hasFailure())
        m_receipt->hide();
    m_navigation->setCurrent(m_tabs->url().page);
    m_menus.action(u"back"_s).setEnabled(m_history.canGoBack());
    m_menus.action(u"forward"_s).setEnabled(m_history.canGoForward());
    m_menus.action(u"close-tab"_s).setEnabled(m_tabs->canClose());
    m_menus.action(u"reopen-tab"_s).setEnabled(m_tabs->canReopen());
    for (const QString &id : {u"next-tab"_s, u"previous-tab"_s}) // while disabled, the shortcuts switch the tabs within the page
        m_menus.action(id).setEnabled(!m_tabs->further().isEmpty());
}

/// Shows the sign-in or certificate prompt below the current page, which stays open.
void MainWindow::followConnection()
{
    ConnectionState state = m_client.state();
    state.latencyMs.reset(); // latency changes every second and does not justify a repaint
    if (std::exchange(m_followed, state) == state)
        return;
    m_wasOnline = m_wasOnline || state.phase == Phase::Online;
    const bool showsPrompt =
        state.phase == Phase::Closed || state.phase == Phase::SignInNeeded || state.phase == Phase::CertificateNeeded || !m_wasOnline;
    if (!showsPrompt && m_tabs->isHidden() && m_connect->isAncestorOf(focusWidget()))
        m_navigation->setFocus();
    m_connect->setVisible(showsPrompt);
    m_tabs->setVisible(m_wasOnline);
    showStatus();
}

void MainWindow::showStatus()
{
    Page *shown = m_tabs->current();
    const bool isOutage = m_wasOnline && (m_client.state().phase != Phase::Online || !m_statusFeed.databaseFault().isEmpty());
    if (shown) {
        const bool servesReads = m_client.state().phase == Phase::Online && m_client.state().outage.value_or(OutageReport()).reads;
        shown->setOutage(isOutage, servesReads);
        if (m_clock.isOutdated(shown->respondedAt() + shown->refreshPauseMs()))
            shown->markStale();
        if (shown->progress() == Page::Progress::Failed)
            m_navigation->markBadgeStale(shown->place().id);
    }
    m_navigation->setOutdated(isOutage || m_clock.isPaused());
    m_status->showConnection(m_client.state());
    m_status->showAge(shown ? shown->respondedAt() : 0, shown && freshnessOf(*shown) != Freshness::Fresh);
}

void MainWindow::notify(const QString &message)
{
    m_receipt->showFailure({}, message);
}

void MainWindow::saveSupportBundle(const QString &path)
{
    if (const auto written = writeAtomically(path, supportBundle(m_profile, m_client, m_statusFeed, m_log, m_jobs)); !written)
        return notify(written.error().detail);
    m_receipt->showSuccess(tr("Saved."), tr("%1 contains names and addresses, but no password, token or key.").arg(path));
}

void MainWindow::showEvent(QShowEvent *event)
{
    QMainWindow::showEvent(event);
    m_pageRegistry.createInBackground();
    m_clock.now();
    if (m_connect->isVisible())
        m_connect->setFocus();
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    QStringList losses = unsavedChangesIn(*this);
    for (const Jobs::Job &job : m_jobs.all()) {
        if (job.state == State::Info)
            losses.append(tr("Still running: %1").arg(job.title));
    }
    if (!confirmDiscard(*this, losses))
        return event->ignore();
    m_layouts->saveWindow();
    QMainWindow::closeEvent(event);
    Q_EMIT closed();
}

bool MainWindow::focusNextPrevChild(bool isNext)
{
    return moveFocusByLayout(*this, isNext) || QMainWindow::focusNextPrevChild(isNext);
}

/// Ctrl+F arrives here if the focus is outside the part of the page that has the filter.
void MainWindow::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Find))
        m_tabs->focusFilter();
    else if (!clickFocusedButton(*event))
        QMainWindow::keyPressEvent(event);
}

void MainWindow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::WindowStateChange && !isMinimized())
        m_clock.now();
    if (event->type() == QEvent::ActivationChange && isActiveWindow())
        Q_EMIT activated();
    QMainWindow::changeEvent(event);
}

} // namespace mdash::console

#include "moc_mainwindow.cpp"
