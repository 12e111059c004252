#include "desk.h"

#include "shell/clusterswindow.h"
#include "shell/tray.h"

#include <QApplication>
#include <QTextStream>

#include <algorithm>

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

Desk::Desk(Command command, const QString &folder)
    : m_command(std::move(command)), m_store(folder), m_lookout(m_store.certificatesFile(), [this](const QString &id) {
          OpenCluster *cluster = find(id);
          return cluster ? &cluster->client() : nullptr;
      })
{
    if (m_command.looks)
        m_looks.choose(*m_command.looks);
    connect(&m_lookout, &Lookout::looked, this, &Desk::onLooked);
}

Desk::~Desk() = default;

Result<std::optional<Profile>> Desk::wantedProfile() const
{
    if (!m_command.profile.isEmpty())
        return m_store.named(m_command.profile);
    if (m_command.node.isEmpty())
        return m_command.startsInTray ? std::nullopt : m_store.toOpenAtStart();
    Profile profile = m_store.having(m_command.node).value_or(profileAt(m_command.node)); // production stays so by any name
    profile.nodes = QStringList{m_command.node.toString()};
    return profile;
}

Result<OpenCluster *> Desk::start()
{
    auto wanted = wantedProfile();
    if (!wanted)
        return tl::unexpected(wanted.error());
    Result<OpenCluster *> cluster = nullptr;
    const Credentials given = std::exchange(m_command.credentials, {});
    if (std::optional<Profile> &profile = *wanted; profile) {
        if (!given.user.isEmpty() && std::exchange(profile->user, given.user) != given.user)
            profile->keepsSecret = false; // that is somebody else's
        cluster = add(*profile);
    }
    if (!cluster && (!m_command.profile.isEmpty() || !m_command.node.isEmpty()))
        return cluster;
    OpenCluster *first = cluster.value_or(nullptr);
    if (first) {
        first->start(given);
        present(*first);
    }
    if (m_command.picture.isEmpty())
        startWatching();
    if (!first && !(m_command.startsInTray && m_hasTray))
        showClusters();
    if (!cluster)
        showClusters().complain(cluster.error().detail);
    return first;
}

OpenCluster *Desk::find(const QString &id) const
{
    const auto found = std::ranges::find_if(m_open, [&id](const auto &each) { return each->profile().id == id; });
    return found == m_open.end() ? nullptr : found->get();
}

Result<OpenCluster *> Desk::add(Profile profile)
{
    const auto tls = tlsOf(profile);
    if (!tls)
        return tl::unexpected(tls.error());
    profile.isReadOnly = profile.isReadOnly || m_command.isReadOnly;
    OpenCluster &cluster = *m_open.emplace_back(std::make_unique<OpenCluster>(profile, *tls, m_store, m_keychain, m_looks));
    cluster.window().go(m_command.page);
    if (m_command.size.isValid())
        cluster.window().resize(m_command.size);
    connect(&cluster.window(), &MainWindow::clustersWanted, this, [this] { showClusters(); });
    connect(&cluster.window(), &MainWindow::closed, this, [this, &cluster] { onClosed(cluster); });
    return &cluster;
}

void Desk::present(OpenCluster &cluster)
{
    bringToFront(cluster.window());
    if (!m_store.problem().isEmpty()) // it may say that this is production
        cluster.window().notify(m_store.problem());
    if (cluster.profile().id.isEmpty() || !m_command.picture.isEmpty())
        return;
    if (const auto noted = m_store.noteOpened(cluster.profile().id); !noted)
        cluster.window().notify(noted.error().detail);
}

void Desk::open(const Profile &profile, const Credentials &typed)
{
    OpenCluster *known = find(profile.id);
    const Result<OpenCluster *> cluster = known ? Result<OpenCluster *>(known) : add(profile);
    if (!cluster)
        return showClusters().complain(cluster.error().detail);
    if (!typed.secret.isEmpty() && (*cluster)->client().state().phase != ConnectionState::Phase::Online)
        (*cluster)->signIn(typed);
    else if (!known)
        (*cluster)->start({});
    present(**cluster);
    m_clusters->hide();
}

/// A watched cluster stays signed in behind the tray, so that its messages are still seen.
void Desk::onClosed(OpenCluster &cluster)
{
    cluster.guard().decline();
    const auto stored = m_store.withId(cluster.profile().id);
    if (m_hasTray && stored && stored->isWatched && !cluster.isOutdated())
        cluster.guard().close();
    else
        end(cluster);
}

void Desk::end(OpenCluster &cluster)
{
    const auto isIt = [gone = &cluster](const auto &each) { return each.get() == gone; };
    const auto found = std::ranges::find_if(m_open, isIt);
    if (found == m_open.end())
        return;
    m_ending.push_back(std::move(*found));
    m_open.erase(found);
    cluster.client().signOut(this, [this, isIt] {
        QMetaObject::invokeMethod(
            this, [this, isIt] { std::erase_if(m_ending, isIt); }, Qt::QueuedConnection); // not within a signal of its own reply
    });
}

void Desk::signOut()
{
    m_lookout.disconnect(this);
    while (!m_open.empty())
        end(*m_open.front());
    while (!m_ending.empty())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents | QEventLoop::ExcludeUserInputEvents);
}

void Desk::startWatching()
{
    for (const Profile &profile : m_store.all()) {
        if (!profile.isWatched || !profile.keepsSecret || profile.environment == Environment::Production || find(profile.id))
            continue;
        if (const auto cluster = add(profile)) // else the lookout says what is wrong with its files
            (*cluster)->start({});
    }
    connect(&m_store, &ProfileStore::changed, this, [this] { m_lookout.watch(m_store.all()); });
    m_lookout.watch(m_store.all());
    showTray();
}

void Desk::showTray()
{
    if (!m_tray && m_lookout.isWatching()) {
        m_tray = std::make_unique<Tray>();
        connect(m_tray.get(), &Tray::clustersWanted, this, [this] { showClusters(); });
    }
    const bool hadTray = std::exchange(m_hasTray, m_tray && m_tray->setWanted(m_lookout.isWatching()));
    QApplication::setQuitOnLastWindowClosed(!m_hasTray);
    if (hadTray && !m_hasTray) // else the program might run on with nothing to see
        showClusters();
}

void Desk::onLooked(const std::vector<Sighting> &sightings)
{
    m_sightings = sightings;
    showTray();
    for (const Ring &ring : m_alarms.judge(sightings)) {
        QTextStream(stderr) << ring.title << ": " << ring.text << '\n';
        if (m_tray)
            m_tray->ring(ring);
        if (!m_hasTray && ring.state != State::Ok)
            QApplication::alert(&showClusters());
    }
    if (m_tray)
        m_tray->showStanding(m_alarms.standing());
    if (m_clusters)
        m_clusters->showSightings(m_sightings, m_alarms.standing(), m_hasTray);
}

ClustersWindow &Desk::showClusters()
{
    if (!m_clusters) {
        m_clusters = std::make_unique<ClustersWindow>(m_store, m_keychain);
        m_clusters->showSightings(m_sightings, m_alarms.standing(), m_hasTray);
        connect(m_clusters.get(), &ClustersWindow::openWanted, this, &Desk::open);
        connect(m_clusters.get(), &ClustersWindow::edited, this, [this](const QString &id) {
            OpenCluster *cluster = find(id);
            if (cluster && cluster->window().isVisible())
                cluster->outdate();
            else if (cluster)
                end(*cluster);
        });
    }
    bringToFront(*m_clusters);
    return *m_clusters;
}

} // namespace mdash::console

#include "moc_desk.cpp"
