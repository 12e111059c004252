#include "features/signin/settings/signinsettingsfeature.h"

#include "features/signin/settings/signinconfiguration.h"
#include "platform/cluster/eventbus.h"

#include <QScopeGuard>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A half-edited ldap.toml must not turn a working directory off. Returns a warning if @p next gets the @p previous servers.
std::optional<SignInWarning> keepWorkingLdapFile(SignInSettings &next, const SignInSettings *previous)
{
    const MethodSettings *working = previous ? previous->usable(u"ldap"_s) : nullptr;
    MethodSettings &ldap = *std::ranges::find(next.methods, MethodKind::Ldap, &MethodSettings::kind);
    if (!working || working->isStored || ldap.isStored || ldap.isUsable())
        return std::nullopt;
    const UserText problem = std::exchange(ldap, *working).problem;
    return SignInWarning{
        ConfigNotice::Level::Error,
        {u"sign-in-unusable"_s,
         FindingLevel::Yellow,
         u"auth.ldap"_s,
         {},
         userText("signInSettings.ldapFileKept", u"The LDAP file is invalid, so its previous content still applies (%1)."_s, problem),
         userText("signInSettings.ldapFileKeptAdvice", u"Correct the file before you restart the node."_s)}};
}

} // namespace

Result<StoredMethods> readStoredMethods(Database &database, KeyRing &keys)
{
    DataKeysStore dataKeys(database);
    SecretBox secrets(keys, dataKeys);
    return SignInSettingsStore(database, secrets).all();
}

SignInSettingsNode::SignInSettingsNode(NodeBase &node, Dependencies deps)
    : m_node(node), m_keys(deps.get<SecretsNode>().keys), m_policy(deps.get<PeopleNode>().signInPolicy)
{
    apply({}, {});
}

std::shared_ptr<const SignInSettings> SignInSettingsNode::current() const
{
    const std::lock_guard lock(m_mutex);
    return m_current;
}

Result<void> SignInSettingsNode::reload(Database &database)
{
    const std::lock_guard lock(m_reloading);
    m_isStale = false;
    auto applied = readStoredMethods(database, m_keys).and_then([&](const StoredMethods &stored) {
        return SignInAccounts::read(*m_node.settings, database).map([&](const SignInAccounts &accounts) { apply(stored, accounts); });
    });
    if (!applied)
        m_isStale = true;
    return applied;
}

void SignInSettingsNode::apply(const StoredMethods &stored, const SignInAccounts &accounts)
{
    const auto isSame = [](const MethodSettings &a, const MethodSettings &b) {
        return a.provider == b.provider && a.values == b.values && a.isStored == b.isStored && a.problem == b.problem;
    };
    SignInSettings settings = signInSettingsOf(*m_node.settings, stored);
    const auto ldapWarning = keepWorkingLdapFile(settings, current().get());
    std::vector<SignInWarning> warnings = signInWarningsOf(*m_node.settings, settings, accounts);
    if (ldapWarning)
        warnings.push_back(*ldapWarning);
    m_policy.set(signInPolicyOf(*m_node.settings, settings));
    const std::lock_guard lock(m_mutex);
    m_warnings = std::move(warnings);
    if (!m_current || !std::ranges::equal(m_current->methods, settings.methods, isSame))
        m_current = std::make_shared<const SignInSettings>(std::move(settings));
}

void SignInSettingsNode::follow(EventBus &bus)
{
    m_startingBus = &bus;
    bus.subscribe(signInSettingsTopic, [this](const ReceivedEvent &) {
        m_isStale = true;
        reloadIfStale();
    });
}

Result<void> SignInSettingsNode::start()
{
    m_isRunning = true;
    reportWarnings();
    return {};
}

void SignInSettingsNode::tick()
{
    constexpr unsigned recheckTicks = 5; // a missing file, user or organisation can appear without an event
    if (!m_isRunning)
        return;
    if (m_startingBus && m_startingBus->position() >= 0) { // it skips the events from before its first poll
        m_startingBus = nullptr;
        m_isStale = true;
    }
    reportWarnings();
    if (!m_reported.empty() && ++m_ticks % recheckTicks == 0)
        m_isStale = true;
    reloadIfStale();
}

/// Occupies at most one worker, also while the database hangs.
void SignInSettingsNode::reloadIfStale()
{
    if (!m_isRunning || !m_isStale || m_isReloadPosted.exchange(true))
        return;
    const bool isPosted = m_post([this](Worker &worker) {
        const auto done = qScopeGuard([this] { m_isReloadPosted = false; });
        while (m_isStale && reload(worker.database)) {
        }
    });
    if (!isPosted)
        m_isReloadPosted = false;
}

void SignInSettingsNode::reportWarnings()
{
    std::unique_lock lock(m_mutex);
    const std::vector<SignInWarning> previous = std::exchange(m_reported, m_warnings);
    lock.unlock();
    for (const SignInWarning &warning : previous) {
        if (std::ranges::count(m_reported, warning) == 0)
            m_node.warnings.clear(warning.finding.id());
    }
    for (const SignInWarning &warning : m_reported) {
        if (std::ranges::count(previous, warning) > 0)
            continue;
        warning.notice().log();
        m_node.warnings.raise(warning.finding);
    }
}

} // namespace mdash
