#include "opencluster.h"

#include "pagelist.h"
#include "shell/connectpanel.h"

#include <QCryptographicHash>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

WriteGuard::Policy policyOf(const Profile &profile)
{
    return profile.isReadOnly                               ? WriteGuard::Policy::Never
           : profile.environment == Environment::Production ? WriteGuard::Policy::RequiresReason
                                                            : WriteGuard::Policy::Unrestricted;
}

QString draftsFolderOf(const Profile &profile, const Preferences &preferences)
{
    const QString cluster = profile.id.isEmpty() ? profile.nodes.value(0) : profile.id;
    const QByteArray name = QCryptographicHash::hash(cluster.toUtf8(), QCryptographicHash::Sha256).toHex().left(16);
    return preferences.folder() + "/drafts/"_L1 + QString::fromLatin1(name);
}

} // namespace

OpenCluster::OpenCluster(Profile profile, const std::optional<QSslConfiguration> &tls, ProfileStore &store, Keychain &keychain,
                         Preferences &preferences)
    : m_profile(std::move(profile)), m_store(store), m_keychain(keychain), m_knownNodes(m_profile, preferences.folder()),
      m_client(store.certificatesFile()), m_guard(m_client, policyOf(m_profile)), m_statusFeed(m_client),
      m_window(m_profile, m_client, m_guard, m_statusFeed, m_jobs, preferences,
               pageSource({m_client, m_statusFeed, m_jobs, preferences, keychain, draftsFolderOf(m_profile, preferences)}))
{
    m_client.useTls(tls);
    m_client.setEarlierBalancer(m_knownNodes.balancer());
    connect(&m_window.connectPanel(), &ConnectPanel::entered, this, &OpenCluster::signIn);
    connect(&m_client, &ClusterClient::signedIn, this, &OpenCluster::remember);
    connect(&m_statusFeed, &ClusterStatusFeed::changed, this, &OpenCluster::rememberAddresses);
    m_client.allowPlainHttp(m_profile.allowsPlainHttp);
    connect(&m_client, &ClusterClient::plainHttpChanged, this, &OpenCluster::rememberPlainHttp);
    connect(&store, &ProfileStore::changed, this, [this] {
        if (const auto stored = m_store.withId(m_profile.id); stored && stored->nodes.contains(m_profile.nodes.value(0)))
            m_client.allowPlainHttp(stored->allowsPlainHttp);
    });
    connect(&keychain, &Keychain::failed, this, [this](const QString &id, const QString &message) {
        if (id == m_profile.id)
            m_window.notify(message);
    });
}

void OpenCluster::start(const Credentials &given)
{
    if (!given.secret.isEmpty() || !m_profile.keepsSecret)
        return m_client.open(m_profile.addresses(), given, m_knownNodes.addresses());
    m_keychain.read(m_profile.id, this, [this](const Secret &secret) {
        if (m_client.state().phase == ConnectionState::Phase::Closed) // otherwise the user has signed in meanwhile
            m_client.open(m_profile.addresses(), credentialsOf(m_profile, secret), m_knownNodes.addresses());
    });
}

void OpenCluster::signIn(const Credentials &typed)
{
    m_typed = typed;
    if (m_client.state().phase == ConnectionState::Phase::Closed)
        m_client.open(m_profile.addresses(), typed, m_knownNodes.addresses());
    else
        m_client.signIn(typed);
}

void OpenCluster::rememberAddresses()
{
    m_knownNodes.keep(m_client.addresses().advertised());
    const BalancerStatus &balancer = m_statusFeed.balancer();
    if (balancer.state == BalancerStatus::State::Up || (balancer.url.isEmpty() && m_statusFeed.isCurrent()))
        m_knownNodes.keepBalancer(balancer.url);
}

void OpenCluster::rememberPlainHttp()
{
    const std::optional<bool> isAllowed = m_client.addresses().allowsPlainHttp();
    auto profile = m_store.withId(m_profile.id);
    if (!profile || !profile->nodes.contains(m_profile.nodes.value(0)) || std::exchange(profile->allowsPlainHttp, isAllowed) == isAllowed)
        return;
    if (const auto stored = m_store.put(*profile); !stored)
        m_window.notify(stored.error().detail);
}

void OpenCluster::remember()
{
    const auto typed = std::exchange(m_typed, std::nullopt);
    const auto before = m_store.withId(m_profile.id);
    if (!typed || !before || typed->kind == Credentials::Kind::Code)
        return;
    if (typed->signsInAgain)
        m_keychain.write(before->id, typed->secret);
    else if (before->keepsSecret)
        m_keychain.forget(before->id);
    Profile now = *before;
    now.usesToken = typed->kind == Credentials::Kind::Token;
    now.user = typed->user;
    now.keepsSecret = typed->signsInAgain;
    if (now == *before)
        return;
    if (const auto stored = m_store.put(now); !stored)
        m_window.notify(stored.error().detail);
}

} // namespace mdash::console

#include "moc_opencluster.cpp"
