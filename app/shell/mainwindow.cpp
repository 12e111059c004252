#include "shell/mainwindow.h"

#include "models/texts.h"
#include "shell/clusterbar.h"
#include "shell/commandpalette.h"
#include "shell/connectpanel.h"
#include "shell/navigation.h"
#include "shell/spokenlanguage.h"
#include "shell/writebar.h"
#include "widgets/banner.h"
#include "widgets/icons.h"
#include "widgets/rowsview.h"
#include "widgets/statelabel.h"

#include <QActionGroup>
#include <QApplication>
#include <QDateTime>
#include <QDockWidget>
#include <QEvent>
#include <QLabel>
#include <QMenuBar>
#include <QSplitter>
#include <QStackedWidget>
#include <QStatusBar>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

using Phase = ConnectionState::Phase;

MainWindow::MainWindow(const Profile &profile, ClusterClient &client, WriteGuard &guard, ClusterNews &news, Jobs &jobs, Looks &looks)
    : m_client(client), m_guard(guard), m_news(news), m_jobs(jobs), m_looks(looks), m_navigation(new Navigation(this)),
      m_stack(new QStackedWidget(this)), m_connect(new ConnectPanel(client, profile, this)), m_trouble(new Banner(this)),
      m_notice(new Banner(this))
{
    setWindowTitle(tr("%1 – Metrics Dashboard Console").arg(profile.name));
    auto *right = new QWidget(this);
    auto *layout = new QVBoxLayout(right);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_trouble);
    layout->addWidget(m_notice);
    layout->addWidget(new WriteBar(guard, profile.name, this));
    layout->addWidget(m_connect);
    layout->addWidget(m_stack, 1);
    auto *splitter = new QSplitter(this);
    splitter->addWidget(m_navigation);
    splitter->addWidget(right);
    splitter->setStretchFactor(1, 1);
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(1);
    setCentralWidget(splitter);
    makeMenus();
    makeToolBar(profile);
    makeJobs();
    makeStatusBar();
    resize(1280, 800);
    listen();
    follow();
}

void MainWindow::listen()
{
    m_patience.setSingleShot(true);
    m_patience.setInterval(1500ms);
    connect(&m_patience, &QTimer::timeout, this,
            [this] { m_trouble->say(State::Degraded, tr("Looking for a node."), m_client.state().problem, tr("Retry now")); });
    connect(m_trouble, &Banner::acted, &m_client, &ClusterClient::tryNow);
    connect(m_notice, &Banner::acted, m_notice, &Banner::clear);
    connect(m_connect, &ConnectPanel::failed, this, &MainWindow::notify);
    connect(m_navigation, &Navigation::chosen, this, &MainWindow::go);
    connect(&m_client, &ClusterClient::stateChanged, this, &MainWindow::follow);
    connect(&m_news, &ClusterNews::changed, this, &MainWindow::followNews);
    connect(&m_client, &ClusterClient::wentOn, this, [this](const QString &from, const QString &to) {
        if (!from.isEmpty() && from != to)
            statusBar()->showMessage(
                tr("Now on %1; %2 stopped answering at %3.").arg(to, from, timeText(QDateTime::currentMSecsSinceEpoch())), 10'000);
        refresh();
    });
    connect(&m_clock, &QTimer::timeout, this, &MainWindow::refresh);
    m_clock.start(5s);
}

void MainWindow::add(Page *page)
{
    m_stack->addWidget(page);
    m_navigation->add(page->place());
    const QString id = page->place().id;
    QAction *action = act(*m_goMenu, page->place().title, QKeySequence(u"Ctrl+%1"_s.arg(m_stack->count())), [this, id] { go(id); });
    action->setIcon(icon(page->place().icon));
    action->setProperty("page", id);
    connect(page, &Page::badgeChanged, this, [this, id](const Badge &badge) { m_navigation->setBadge(id, badge); });
    connect(page, &Page::progressChanged, this, &MainWindow::follow);
}

Page *MainWindow::page(const QString &id) const
{
    for (int i = 0; i < m_stack->count(); ++i) {
        auto *page = static_cast<Page *>(m_stack->widget(i));
        if (page->place().id == id)
            return page;
    }
    return static_cast<Page *>(m_stack->widget(0));
}

void MainWindow::go(const QString &id)
{
    Page *wanted = page(id);
    if (!wanted || (m_stack->currentWidget() == wanted && m_place >= 0))
        return;
    if (m_history.value(m_place) != wanted->place().id) {
        m_history = m_history.first(m_place + 1);
        m_history.append(wanted->place().id);
        ++m_place;
    }
    m_stack->setCurrentWidget(wanted);
    m_navigation->setCurrent(wanted->place().id);
    refresh();
    follow();
}

void MainWindow::back(int steps)
{
    const qsizetype place = m_place + steps;
    if (place < 0 || place >= m_history.size())
        return;
    m_place = place;
    go(m_history[place]);
}

void MainWindow::refresh()
{
    if (m_client.state().phase != Phase::Online || isMinimized() || !isVisible())
        return follow();
    m_news.refresh();
    if (auto *page = static_cast<Page *>(m_stack->currentWidget()))
        page->refresh();
}

QAction *MainWindow::act(QMenu &menu, const QString &text, const QKeySequence &keys, std::function<void()> run)
{
    QAction *action = menu.addAction(text);
    action->setShortcut(keys);
    addAction(action);
    connect(action, &QAction::triggered, this, std::move(run));
    return action;
}

void MainWindow::makeMenus()
{
    QMenu *file = menuBar()->addMenu(tr("&File"));
    act(*file, tr("&Clusters…"), QKeySequence::Open, [this] { Q_EMIT clustersWanted(); })->setIcon(icon(u"layers"_s));
    if (m_guard.policy() == WriteGuard::Policy::Asks) {
        act(*file, tr("&Open writing…"), QKeySequence(u"Ctrl+E"_s), [this] { m_guard.ask(); })->setIcon(icon(u"pencil"_s));
        act(*file, tr("C&lose writing"), QKeySequence(u"Ctrl+Shift+E"_s), [this] { m_guard.close(); });
    }
    file->addSeparator();
    act(*file, tr("Close &window"), QKeySequence::Close, [this] { close(); });
    act(*file, tr("&Quit"), QKeySequence::Quit, &QApplication::quit);
    QMenu *view = menuBar()->addMenu(tr("&View"));
    act(*view, tr("&Refresh"), QKeySequence::Refresh, [this] { refresh(); })->setIcon(icon(u"refresh-cw"_s));
    QAction *pause = act(*view, tr("&Pause"), {}, [] {});
    pause->setCheckable(true);
    connect(pause, &QAction::toggled, this, [this](bool isPaused) { isPaused ? m_clock.stop() : m_clock.start(5s); });
    view->addSeparator();
    makeLooksMenu(*view);
    view->addSeparator();
    makeLanguageMenu(*view->addMenu(tr("La&nguage")));
    m_goMenu = menuBar()->addMenu(tr("&Go"));
    act(*m_goMenu, tr("&Back"), QKeySequence(u"Alt+Left"_s), [this] { back(-1); });
    act(*m_goMenu, tr("&Forward"), QKeySequence(u"Alt+Right"_s), [this] { back(1); });
    act(*m_goMenu, tr("&Search or run…"), QKeySequence(u"Ctrl+K"_s), [this] { openPalette(); })->setIcon(icon(u"search"_s));
    m_goMenu->addSeparator();
}

void MainWindow::makeLooksMenu(QMenu &menu)
{
    auto *group = new QActionGroup(this);
    const std::pair<Looks::Choice, QString> choices[] = {{Looks::Choice::System, tr("Colours of the &desktop")},
                                                         {Looks::Choice::Light, tr("&Light")},
                                                         {Looks::Choice::Dark, tr("D&ark")},
                                                         {Looks::Choice::Contrast, tr("Strong &contrast")}};
    for (const auto &[choice, text] : choices) {
        QAction *action = act(menu, text, {}, [this, choice = choice] { m_looks.choose(choice); });
        action->setCheckable(true);
        action->setChecked(m_looks.choice() == choice);
        group->addAction(action);
    }
}

void MainWindow::makeLanguageMenu(QMenu &menu)
{
    auto *group = new QActionGroup(this);
    for (const QString &tag : QStringList{QString()} + Language::tags()) {
        const QString text = tag.isEmpty() ? tr("Language of the &desktop") : Language({tag}).name();
        QAction *action = act(menu, text, {}, [this, tag] { chooseLanguage(tag); });
        action->setCheckable(true);
        action->setChecked(SpokenLanguage::kept() == tag);
        group->addAction(action);
    }
}

void MainWindow::chooseLanguage(const QString &tag)
{
    SpokenLanguage::keep(tag);
    const Language chosen(QStringList{tag} + QLocale::system().uiLanguages());
    statusBar()->showMessage(chosen.translate("Language", "The language changes at the next start of the console."), 10'000);
}

void MainWindow::makeToolBar(const Profile &profile)
{
    auto *bar = new ClusterBar(profile, m_client, m_news, m_guard, this);
    addToolBar(bar);
    connect(bar, &ClusterBar::clustersWanted, this, &MainWindow::clustersWanted);
    connect(bar, &ClusterBar::searchWanted, this, &MainWindow::openPalette);
}

void MainWindow::makeJobs()
{
    auto *dock = new QDockWidget(tr("Jobs"), this);
    dock->setObjectName(u"jobs"_s);
    auto *view = new RowsView(m_jobs.rows(), dock);
    view->setWideColumn(2);
    view->sortByColumn(0, Qt::DescendingOrder);
    view->setEmptyText(tr("What you order is listed here with its result."));
    dock->setWidget(view);
    addDockWidget(Qt::BottomDockWidgetArea, dock);
    dock->hide();
    connect(&m_jobs, &Jobs::changed, dock, &QWidget::show);
    QAction *toggle = dock->toggleViewAction();
    toggle->setShortcut(QKeySequence(u"Ctrl+J"_s));
    addAction(toggle);
}

void MainWindow::makeStatusBar()
{
    m_node = new StateLabel(this);
    m_version = new QLabel(this);
    m_user = new QLabel(this);
    m_age = new QLabel(this);
    m_zone = new QLabel(QDateTime::currentDateTime().timeZoneAbbreviation(), this);
    for (QLabel *label : std::initializer_list<QLabel *>{m_node, m_version, m_user, m_age}) {
        label->setTextFormat(Qt::PlainText);
        label->setContentsMargins(6, 0, 10, 0);
        statusBar()->addWidget(label);
    }
    statusBar()->addPermanentWidget(m_zone);
}

void MainWindow::openPalette()
{
    QList<QAction *> actions = this->actions();
    if (const QWidget *page = m_stack->currentWidget())
        actions = page->actions() + actions;
    auto *palette = new CommandPalette(actions, this);
    palette->setAttribute(Qt::WA_DeleteOnClose);
    palette->move(mapToGlobal(QPoint((width() - palette->width()) / 2, 60)));
    palette->open();
}

/// What the window says of the connection; what is missing is asked for in its place, above the page that stays.
void MainWindow::follow()
{
    const ConnectionState &state = m_client.state();
    const bool isOnline = state.phase == Phase::Online;
    m_wasOnline = m_wasOnline || isOnline;
    const bool asks =
        state.phase == Phase::Closed || state.phase == Phase::SignInNeeded || state.phase == Phase::CertificateNeeded || !m_wasOnline;
    if (!asks && m_connect->isAncestorOf(focusWidget()))
        m_navigation->setFocus();
    m_connect->setVisible(asks);
    m_stack->setVisible(m_wasOnline);
    if (state.phase == Phase::Searching && m_wasOnline) {
        if (!m_patience.isActive() && m_trouble->isHidden())
            m_patience.start();
    } else {
        m_patience.stop();
        if (isOnline && !state.problem.isEmpty())
            m_trouble->say(State::Warning, {}, state.problem);
        else if (isOnline && !m_otherVersion.isEmpty())
            m_trouble->say(State::Info, tr("Another version."), m_otherVersion);
        else
            m_trouble->clear();
    }
    const QString latency = state.latencyMs ? u" %1 ms"_s.arg(*state.latencyMs) : QString();
    m_node->say(isOnline ? State::Ok : State::Degraded, isOnline ? state.nodeName + latency : tr("not connected"));
    m_user->setText(state.user);
    const auto *page = static_cast<const Page *>(m_stack->currentWidget());
    const qint64 age = page && page->answeredAt() > 0 ? QDateTime::currentMSecsSinceEpoch() - page->answeredAt() : -1;
    m_age->setText(age < 0 ? QString() : tr("data %1 old").arg(durationText(age / 1000 * 1000)));
}

void MainWindow::followNews()
{
    if (!m_news.cluster())
        return;
    for (const MemberReport &node : m_news.cluster()->nodes) {
        if (!node.self)
            continue;
        m_version->setText(node.version);
        m_otherVersion = otherVersionSentence(node.name, node.version);
    }
    follow();
}

void MainWindow::notify(const QString &sentence)
{
    m_notice->say(State::Warning, {}, sentence, tr("Dismiss"));
}

void MainWindow::showEvent(QShowEvent *event)
{
    QMainWindow::showEvent(event);
    refresh();
    if (m_connect->isVisible())
        m_connect->setFocus();
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    QMainWindow::closeEvent(event);
    Q_EMIT closed();
}

void MainWindow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::WindowStateChange && !isMinimized())
        refresh();
    QMainWindow::changeEvent(event);
}

} // namespace mdash::console

#include "moc_mainwindow.cpp"
