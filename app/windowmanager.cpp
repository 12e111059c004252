#include "windowmanager.h"

#include "base/try.h"
#include "shell/clusterswindow.h"
#include "shell/connectpanel.h"
#include "shell/tray.h"

#include <QApplication>
#include <QTextStream>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

void bringToFront(QWidget &window)
{
    window.setWindowState(window.windowState() & ~Qt::WindowMinimized);
    window.show();
    window.raise();
    window.activateWindow();
}

} // namespace

WindowManager::WindowManager(Command command, const QString &folder)
    : m_command(std::move(command)), m_preferences(folder), m_appearance(m_preferences), m_store(folder),
      m_monitor(m_store.certificatesFile(), [this](const QString &id) {
          OpenCluster *cluster = find(id);
          return cluster ? &cluster->client() : nullptr;
      })
{
    if (!m_command.theme.isEmpty())
        m_preferences.chooseForThisRun(u"look"_s, m_command.theme);
    m_monitor.usePassphrases([this](const Profile &profile) { return m_keychain.cached(passphraseId(profile)); });
    m_monitor.useKnownNodes([folder](const Profile &profile) { return KnownNodes(profile, folder).addresses(); });
    m_monitor.useBalancers([folder](const Profile &profile) { return KnownNodes(profile, folder).balancer(); });
    connect(&m_monitor, &ClusterMonitor::polled, this, &WindowManager::onPolled);
}

WindowManager::~WindowManager() = default;

/// Links are untrusted input, so a link cannot open a production cluster or a cluster without a saved profile.
Result<Profile> WindowManager::profileOf(const PageUrl &url)
{
    const auto alike = std::ranges::find_if(m_store.all(), [&url](const Profile &each) {
        return each.name.compare(url.profile, Qt::CaseInsensitive) == 0; // desktops treat the name as a host and convert it to lower case
    });
    auto profile = m_store.named(url.profile);
    if (!profile && alike != m_store.all().end())
        profile = *alike;
    if (!profile || profile->environment != Environment::Production)
        return profile;
    if (OpenCluster *known = find(profile->id); known && known->window().isVisible())
        return profile;
    m_rejected = url;
    m_rejected->profile = profile->name;
    return fail(ErrorCode::Forbidden,
                tr("%1 is a production cluster, so a link cannot open it. Open it from the Clusters window.").arg(profile->name));
}

Result<std::optional<Profile>> WindowManager::wantedProfile()
{
    if (m_command.url)
        return profileOf(*m_command.url);
    if (!m_command.profile.isEmpty())
        return m_store.named(m_command.profile);
    if (m_command.node.isEmpty())
        return m_command.startsInTray ? std::nullopt : m_store.toOpenAtStart();
    // a production node stays protected with --connect
    Profile profile = m_store.having(m_command.node).value_or(profileAt(m_command.node));
    profile.nodes = QStringList{m_command.node.toString()};
    return profile;
}

Result<OpenCluster *> WindowManager::start()
{
    auto wanted = wantedProfile();
    if (!wanted && m_command.url && m_command.screenshot.isEmpty()) { // started from a link, so there is no terminal
        startWatching();
        showClusters().showError(wanted.error().detail);
        return nullptr;
    }
    if (!wanted)
        return tl::unexpected(wanted.error());
    Result<OpenCluster *> cluster = nullptr;
    const Credentials given = std::exchange(m_command.credentials, {});
    if (std::optional<Profile> &profile = *wanted; profile) {
        if (!given.user.isEmpty() && std::exchange(profile->user, given.user) != given.user)
            profile->keepsSecret = false; // the stored secret belongs to another user
        cluster = add(*profile);
        if (!cluster && lacksPassphrase(cluster.error()) && m_command.screenshot.isEmpty()) {
            startWatching();
            unlock(*profile, given, cluster.error());
            return nullptr;
        }
    }
    if (!cluster && (!m_command.profile.isEmpty() || !m_command.node.isEmpty() || !m_command.screenshot.isEmpty()))
        return cluster;
    OpenCluster *first = cluster.value_or(nullptr);
    if (first) {
        first->start(given);
        present(*first);
    }
    if (m_command.screenshot.isEmpty())
        startWatching();
    if (!first && !(m_command.startsInTray && m_hasTray))
        showClusters();
    if (!cluster)
        showClusters().showError(cluster.error().detail);
    return first;
}

OpenCluster *WindowManager::find(const QString &id) const
{
    const auto found = std::ranges::find_if(m_open, [&id](const auto &each) { return each->profile().id == id; });
    return found == m_open.end() ? nullptr : found->get();
}

Result<OpenCluster *> WindowManager::add(Profile profile)
{
    const auto tls = TRY(tlsOf(profile, m_keychain.cached(passphraseId(profile))));
    profile.isReadOnly = profile.isReadOnly || m_command.isReadOnly;
    OpenCluster &cluster = *m_open.emplace_back(std::make_unique<OpenCluster>(profile, tls, m_store, m_keychain, m_preferences));
    if (m_command.screenshot.isEmpty() && !profile.id.isEmpty()) // screenshots ignore the saved layout
        cluster.window().layouts().restoreWindow(profile.id);
    cluster.window().visit(std::exchange(m_command.url, std::nullopt).value_or(PageUrl{.page = m_command.page}));
    if (m_command.size.isValid())
        cluster.window().resize(m_command.size);
    connectWindow(cluster);
    return &cluster;
}

void WindowManager::connectWindow(OpenCluster &cluster)
{
    MainWindow &window = cluster.window();
    window.search().setClusters([this, &cluster] {
        QStringList names;
        for (const Profile &profile : m_store.all()) {
            if (profile.id != cluster.profile().id)
                names.append(profile.name);
        }
        return names;
    });
    connect(&window.search(), &WindowSearch::clusterChosen, this, [this](const QString &name) {
        if (const auto profile = m_store.named(name))
            open(*profile, {});
    });
    connect(&cluster.statusFeed(), &ClusterStatusFeed::changed, this, &WindowManager::listOpen);
    connect(&cluster.client(), &ClusterClient::stateChanged, this, &WindowManager::listOpen);
    connect(&window, &MainWindow::clustersRequested, this, [this] { showClusters(); });
    connect(&window, &MainWindow::urlRequested, this, [this, &window](const PageUrl &url) { follow(url, window); });
    connect(&window, &MainWindow::closed, this, [this, &cluster] { onClosed(cluster); });
    connect(&window, &MainWindow::activated, this, [this, &cluster] {
        for (const auto &each : m_open)
            each->window().clock().setInBackground(each.get() != &cluster);
    });
}

void WindowManager::follow(const PageUrl &url, MainWindow &from)
{
    const auto profile = profileOf(url);
    if (!profile)
        return from.notify(profile.error().detail);
    open(*profile, {});
    if (OpenCluster *cluster = find(profile->id))
        cluster->window().visit(url);
}

void WindowManager::present(OpenCluster &cluster)
{
    bringToFront(cluster.window());
    if (!m_store.problem().isEmpty()) // the unreadable file may mark this cluster as production
        cluster.window().notify(m_store.problem());
    if (cluster.profile().id.isEmpty() || !m_command.screenshot.isEmpty())
        return;
    if (const auto recorded = m_store.recordOpened(cluster.profile().id); !recorded)
        cluster.window().notify(recorded.error().detail);
}

void WindowManager::open(const Profile &profile, const Credentials &typed)
{
    OpenCluster *known = find(profile.id);
    const Result<OpenCluster *> cluster = known ? Result<OpenCluster *>(known) : add(profile);
    if (!cluster && lacksPassphrase(cluster.error()))
        return unlock(profile, typed, cluster.error());
    if (!cluster)
        return showClusters().showError(cluster.error().detail);
    if (!typed.secret.isEmpty() && (*cluster)->client().state().phase != ConnectionState::Phase::Online)
        (*cluster)->signIn(typed);
    else if (!known)
        (*cluster)->start({});
    present(**cluster);
    if (m_rejected && m_rejected->profile == profile.name)
        (*cluster)->window().visit(*std::exchange(m_rejected, std::nullopt));
    if (m_clusters)
        m_clusters->hide();
}

void WindowManager::unlock(const Profile &profile, const Credentials &typed, const Error &locked)
{
    showClusters().promptForPassphrase(profile.id, locked.detail);
    if (!profile.keepsSecret)
        return;
    m_keychain.read(passphraseId(profile), this, [this, profile, typed](const Secret &passphrase) {
        if (!tlsOf(profile, passphrase))
            return;
        m_keychain.cache(passphraseId(profile), passphrase);
        open(profile, typed);
    });
}

void WindowManager::listOpen()
{
    if (!m_clusters || !m_clusters->isVisible())
        return;
    QHash<QString, OpenFacts> facts;
    for (const auto &each : m_open)
        facts.insert(each->profile().id, openFacts(each->client().state(), each->statusFeed()));
    m_clusters->showOpen(facts);
}

/// A monitored cluster stays signed in after its window closes, so that its notification deliveries can still be checked.
void WindowManager::onClosed(OpenCluster &cluster)
{
    cluster.guard().decline();
    const auto stored = m_store.withId(cluster.profile().id);
    if (m_hasTray && stored && stored->isWatched && !cluster.isOutdated())
        cluster.guard().close();
    else
        end(cluster);
    for (const auto &each : m_open) // until the user activates one of the windows
        each->window().clock().setInBackground(false);
}

void WindowManager::end(OpenCluster &cluster)
{
    const auto isMatch = [gone = &cluster](const auto &each) { return each.get() == gone; };
    const auto found = std::ranges::find_if(m_open, isMatch);
    if (found == m_open.end())
        return;
    m_ending.push_back(std::move(*found));
    m_open.erase(found);
    listOpen();
    cluster.client().signOut(this, [this, isMatch] {
        // Queued, so that the client is not deleted inside a signal of its own reply.
        QMetaObject::invokeMethod(this, [this, isMatch] { std::erase_if(m_ending, isMatch); }, Qt::QueuedConnection);
    });
}

void WindowManager::signOut()
{
    m_monitor.disconnect(this);
    while (!m_open.empty())
        end(*m_open.front());
    while (!m_ending.empty())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents | QEventLoop::ExcludeUserInputEvents);
}

void WindowManager::startWatching()
{
    for (const Profile &profile : m_store.all()) {
        if (!profile.isWatched || !profile.keepsSecret)
            continue;
        const auto signIn = [this, profile] {
            if (profile.environment == Environment::Production || find(profile.id))
                return;
            if (const auto cluster = add(profile)) // on failure, ClusterMonitor reports the problem with the TLS files
                (*cluster)->start({});
        };
        if (const auto tls = tlsOf(profile); tls || !lacksPassphrase(tls.error())) {
            signIn();
            continue;
        }
        m_keychain.read(passphraseId(profile), this, [this, profile, signIn](const Secret &passphrase) {
            if (!passphrase.isEmpty())
                m_keychain.cache(passphraseId(profile), passphrase);
            signIn();
        });
    }
    connect(&m_store, &ProfileStore::changed, this, [this] { m_monitor.watch(m_store.all()); });
    m_monitor.watch(m_store.all());
    showTray();
}

void WindowManager::showTray()
{
    if (!m_tray && m_monitor.isWatching()) {
        m_tray = std::make_unique<Tray>();
        connect(m_tray.get(), &Tray::clustersRequested, this, [this] { showClusters(); });
    }
    const bool hadTray = std::exchange(m_hasTray, m_tray && m_tray->setRequested(m_monitor.isWatching()));
    QApplication::setQuitOnLastWindowClosed(!m_hasTray);
    if (hadTray && !m_hasTray) // otherwise the application could keep running without any UI
        showClusters();
}

void WindowManager::onPolled(const std::vector<ProbeResult> &probes)
{
    m_probes = probes;
    showTray();
    for (const DesktopNotification &notification : m_notifier.update(probes)) {
        QTextStream(stderr) << notification.title << ": " << notification.text << '\n';
        if (m_tray)
            m_tray->notification(notification);
        if (!m_hasTray && notification.state != State::Ok)
            QApplication::alert(&showClusters());
    }
    if (m_tray)
        m_tray->showActiveProblems(m_notifier.activeNotifications());
    if (m_clusters)
        m_clusters->showProbeResults(m_probes, m_notifier.activeNotifications(), m_hasTray);
}

ClustersWindow &WindowManager::showClusters()
{
    if (!m_clusters) {
        m_clusters = std::make_unique<ClustersWindow>(m_store, m_keychain);
        m_clusters->showProbeResults(m_probes, m_notifier.activeNotifications(), m_hasTray);
        connect(m_clusters.get(), &ClustersWindow::openRequested, this, &WindowManager::open);
        connect(m_clusters.get(), &ClustersWindow::browserSignInRequested, this, [this](const Profile &profile) {
            open(profile, {});
            if (OpenCluster *cluster = find(profile.id))
                cluster->window().connectPanel().startBrowserSignIn();
        });
        connect(m_clusters.get(), &ClustersWindow::edited, this, [this](const QString &id) {
            OpenCluster *cluster = find(id);
            if (cluster && cluster->window().isVisible())
                cluster->markOutdated();
            else if (cluster)
                end(*cluster);
        });
    }
    bringToFront(*m_clusters);
    listOpen();
    return *m_clusters;
}

} // namespace mdash::console

#include "moc_windowmanager.cpp"
