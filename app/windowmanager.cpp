#include "desk.h"

#include "shell/clusterswindow.h"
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

Desk::Desk(Command command, const QString &folder)
    : m_command(std::move(command)), m_preferences(folder), m_appearance(m_preferences), m_store(folder),
      m_lookout(m_store.certificatesFile(), [this](const QString &id) {
          OpenCluster *cluster = find(id);
          return cluster ? &cluster->client() : nullptr;
      })
{
    if (!m_command.look.isEmpty())
        m_preferences.chooseForThisRun(u"look"_s, m_command.look);
    m_lookout.usePassphrases([this](const Profile &profile) { return m_keychain.held(passphraseId(profile)); });
    m_lookout.useKnownNodes([folder](const Profile &profile) { return KnownNodes(profile, folder).addresses(); });
    connect(&m_lookout, &Lookout::looked, this, &Desk::onLooked);
}

Desk::~Desk() = default;

/// Anybody can send an address, so it opens neither production nor what is not in the list.
Result<Profile> Desk::profileOf(const PageAddress &address)
{
    const auto alike = std::ranges::find_if(m_store.all(), [&address](const Profile &each) {
        return each.name.compare(address.profile, Qt::CaseInsensitive) == 0; // desktops take it for a host, and lower its case
    });
    auto profile = m_store.named(address.profile);
    if (!profile && alike != m_store.all().end())
        profile = *alike;
    if (!profile || profile->environment != Environment::Production)
        return profile;
    if (OpenCluster *known = find(profile->id); known && known->window().isVisible())
        return profile;
    m_refused = address;
    m_refused->profile = profile->name;
    return fail(ErrorCode::Forbidden,
                tr("%1 is production, which an address does not open. Open it from the list of clusters to go there.").arg(profile->name));
}

Result<std::optional<Profile>> Desk::wantedProfile()
{
    if (m_command.address)
        return profileOf(*m_command.address);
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
    if (!wanted && m_command.address && m_command.picture.isEmpty()) { // started by a click, so without a terminal
        startWatching();
        showClusters().complain(wanted.error().detail);
        return nullptr;
    }
    if (!wanted)
        return tl::unexpected(wanted.error());
    Result<OpenCluster *> cluster = nullptr;
    const Credentials given = std::exchange(m_command.credentials, {});
    if (std::optional<Profile> &profile = *wanted; profile) {
        if (!given.user.isEmpty() && std::exchange(profile->user, given.user) != given.user)
            profile->keepsSecret = false; // that is somebody else's
        cluster = add(*profile);
        if (!cluster && lacksPassphrase(cluster.error()) && m_command.picture.isEmpty()) {
            startWatching();
            unlock(*profile, given, cluster.error());
            return nullptr;
        }
    }
    if (!cluster && (!m_command.profile.isEmpty() || !m_command.node.isEmpty() || !m_command.picture.isEmpty()))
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
    const auto tls = tlsOf(profile, m_keychain.held(passphraseId(profile)));
    if (!tls)
        return tl::unexpected(tls.error());
    profile.isReadOnly = profile.isReadOnly || m_command.isReadOnly;
    OpenCluster &cluster = *m_open.emplace_back(std::make_unique<OpenCluster>(profile, *tls, m_store, m_keychain, m_preferences));
    if (m_command.picture.isEmpty() && !profile.id.isEmpty()) // a picture is the same whatever was done in the window
        cluster.window().layouts().restoreWindow(profile.id);
    cluster.window().visit(std::exchange(m_command.address, std::nullopt).value_or(PageAddress{.page = m_command.page}));
    if (m_command.size.isValid())
        cluster.window().resize(m_command.size);
    connectWindow(cluster);
    return &cluster;
}

void Desk::connectWindow(OpenCluster &cluster)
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
    connect(&cluster.news(), &ClusterNews::changed, this, &Desk::listOpen);
    connect(&cluster.client(), &ClusterClient::stateChanged, this, &Desk::listOpen);
    connect(&window, &MainWindow::clustersWanted, this, [this] { showClusters(); });
    connect(&window, &MainWindow::addressWanted, this, [this, &window](const PageAddress &address) { follow(address, window); });
    connect(&window, &MainWindow::closed, this, [this, &cluster] { onClosed(cluster); });
    connect(&window, &MainWindow::activated, this, [this, &cluster] {
        for (const auto &each : m_open)
            each->window().clock().setInBackground(each.get() != &cluster);
    });
}

void Desk::follow(const PageAddress &address, MainWindow &from)
{
    const auto profile = profileOf(address);
    if (!profile)
        return from.notify(profile.error().detail);
    open(*profile, {});
    if (OpenCluster *cluster = find(profile->id))
        cluster->window().visit(address);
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
    if (!cluster && lacksPassphrase(cluster.error()))
        return unlock(profile, typed, cluster.error());
    if (!cluster)
        return showClusters().complain(cluster.error().detail);
    if (!typed.secret.isEmpty() && (*cluster)->client().state().phase != ConnectionState::Phase::Online)
        (*cluster)->signIn(typed);
    else if (!known)
        (*cluster)->start({});
    present(**cluster);
    if (m_refused && m_refused->profile == profile.name)
        (*cluster)->window().visit(*std::exchange(m_refused, std::nullopt));
    if (m_clusters)
        m_clusters->hide();
}

void Desk::unlock(const Profile &profile, const Credentials &typed, const Error &locked)
{
    showClusters().askForPassphrase(profile.id, locked.detail);
    if (!profile.keepsSecret)
        return;
    m_keychain.read(passphraseId(profile), this, [this, profile, typed](const Secret &passphrase) {
        if (!tlsOf(profile, passphrase))
            return;
        m_keychain.hold(passphraseId(profile), passphrase);
        open(profile, typed);
    });
}

void Desk::listOpen()
{
    if (!m_clusters || !m_clusters->isVisible())
        return;
    QHash<QString, OpenFacts> facts;
    for (const auto &each : m_open)
        facts.insert(each->profile().id, openFacts(each->client().state(), each->news()));
    m_clusters->showOpen(facts);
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
    for (const auto &each : m_open) // until one of them is used
        each->window().clock().setInBackground(false);
}

void Desk::end(OpenCluster &cluster)
{
    const auto isIt = [gone = &cluster](const auto &each) { return each.get() == gone; };
    const auto found = std::ranges::find_if(m_open, isIt);
    if (found == m_open.end())
        return;
    m_ending.push_back(std::move(*found));
    m_open.erase(found);
    listOpen();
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
        if (!profile.isWatched || !profile.keepsSecret)
            continue;
        const auto signIn = [this, profile] {
            if (profile.environment == Environment::Production || find(profile.id))
                return;
            if (const auto cluster = add(profile)) // else the lookout says what is wrong with its files
                (*cluster)->start({});
        };
        if (const auto tls = tlsOf(profile); tls || !lacksPassphrase(tls.error())) {
            signIn();
            continue;
        }
        m_keychain.read(passphraseId(profile), this, [this, profile, signIn](const Secret &passphrase) {
            if (!passphrase.isEmpty())
                m_keychain.hold(passphraseId(profile), passphrase);
            signIn();
        });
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
    listOpen();
    return *m_clusters;
}

} // namespace mdash::console

#include "moc_desk.cpp"
