#include "features/signin/ldap/ldapfeature.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcLdapNode, "mdash.ldap")

std::vector<SignInEndpoint> probeLdap(const MethodSettings &settings)
{
    const auto config = parseLdapConfig(settings);
    if (!config)
        return {{settings.displayName(), config.error().detail}};
    const std::atomic<bool> isCancelled = false;
    std::vector<SignInEndpoint> endpoints;
    for (const LdapHostStatus &host : LdapClient(*config, isCancelled).status())
        endpoints.push_back({host.address(), host.error});
    return endpoints;
}

struct LdapNode::Gate
{
    void set(PostTo<LdapWorker> post)
    {
        const std::lock_guard lock(m_mutex);
        m_post = std::move(post);
    }

    QFuture<DirectoryVerdict> verify(const PasswordAttempt &attempt)
    {
        const auto promise = std::make_shared<QPromise<DirectoryVerdict>>();
        promise->start();
        const auto finish = [promise](const DirectoryVerdict &verdict) {
            promise->addResult(verdict);
            promise->finish();
        };
        const std::lock_guard lock(m_mutex);
        const auto step = [attempt, finish](LdapWorker &worker) { // other requests with the same password wait for it too
            const auto refuse = [finish](const Error &error) { finish({.refusal = error, .isOutage = true}); };
            Work::current().withFailurePath(refuse).run([&] { whenFinished(worker.signIn.verify(attempt), finish); });
        };
        if (!m_post || !m_post(step)) {
            const UserText busy = userText("auth.tooManySignIns", u"Too many sign-ins at once, please try again"_s);
            finish({.refusal = Error{ErrorCode::TooManyRequests, busy, u"login.busy"_s}, .isOutage = true});
        }
        return promise->future();
    }

private:
    std::mutex m_mutex;
    PostTo<LdapWorker> m_post;
};

LdapNode::LdapNode(NodeBase &node, Dependencies deps)
    : directory(deps.get<SignInSettingsNode>()), m_node(node), m_options(deps.get<AccountsNode>().options), m_gate(std::make_shared<Gate>())
{
    deps.get<SessionsNode>().directory = [this]() -> std::optional<PasswordDirectory> {
        const auto snapshot = directory.current();
        if (!snapshot.config)
            return std::nullopt;
        return PasswordDirectory{snapshot.version, std::bind_front(&Gate::verify, m_gate)};
    };
}

QFuture<LdapLookup> LdapNode::find(const QString &login, WorkerBase &worker)
{
    return whenFinished(directory.find(login, worker.worker, LdapStore(worker.database)), [](const LdapLookup &lookup) {
        return lookup.map_error([](const Error &error) { return error.code == ErrorCode::InvalidInput ? error : publicLdapError(error); });
    });
}

void LdapNode::attach(PostTo<LdapWorker> post)
{
    m_gate->set(std::move(post));
}

Result<void> LdapNode::onSchema(Database &database)
{
    if (const auto config = directory.current().config; !config || !(*config)->syncSchedule)
        static_cast<void>(LdapStore(database).removeJob()); // a leftover row only shows in the list of jobs
    return {};
}

Result<void> LdapNode::start()
{
    m_isRunning = true;
    tick();
    return {};
}

void LdapNode::stop()
{
    m_isRunning = false;
    m_gate->set({});
    m_syncJob.reset();
    directory.stop();
}

void LdapNode::tick()
{
    if (!m_isRunning)
        return;
    const auto config = directory.current().config.value_or(nullptr);
    if (config && config->syncSchedule && !m_syncJob)
        m_syncJob = std::make_unique<LdapSyncJob>(m_node, directory, m_options);
    const UserText warning = config ? joinTexts(config->warnings, u"; "_s) : UserText();
    if (std::exchange(m_warning, warning) == warning)
        return;
    const Finding finding{.kind = u"ldap-settings"_s,
                          .text = userText("ldap.settingsWarning", u"Some LDAP settings have no effect: %1"_s, warning),
                          .advice = userText("ldap.settingsAdvice", u"Correct or remove these settings."_s)};
    m_node.warnings.set(finding, !warning.isEmpty());
    if (!warning.isEmpty())
        qCWarning(lcLdapNode).noquote() << finding.text;
}

LdapWorker::LdapWorker(WorkerBase &worker, Dependencies deps)
    : accounts(worker.database, deps.get<AccountsNode>().options), signIn(deps.get<LdapNode>().directory, accounts, worker.worker),
      routes(worker, deps.get<LdapNode>().directory, accounts, deps.get<SignInSettingsNode>())
{}

} // namespace mdash
