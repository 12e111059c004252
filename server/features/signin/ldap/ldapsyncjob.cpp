#include "features/signin/ldap/ldapsyncjob.h"

#include "base/try.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

Q_LOGGING_CATEGORY(lcLdapSync, "mdash.ldap")

constexpr auto ldapSyncRetry = 10min;

/// Many missing users are more likely a wrong filter or lost read access than departures.
Result<void> refuseMassDisabling(qint64 missing, qint64 enabled)
{
    constexpr qint64 alwaysAllowed = 5, allowedPercent = 20;
    if (missing <= alwaysAllowed || missing * 100 <= enabled * allowedPercent)
        return {};
    return fail(
        ErrorCode::Unprocessable,
        u"no user was disabled, because %1 of %2 would lose access at once. Check the LDAP settings, or disable these users yourself"_s
            .arg(missing)
            .arg(enabled));
}

Result<void> disableMissingLdapUsers(LdapAccounts &accounts, const std::vector<LinkedLdapUser> &missing, qint64 enabled,
                                     const std::function<Result<void>()> &mayWrite)
{
    for (const LinkedLdapUser &user : missing)
        qCInfo(lcLdapSync).noquote() << "user has no access in LDAP:" << user.login;
    TRY(refuseMassDisabling(std::ssize(missing), enabled));
    for (const LinkedLdapUser &user : missing) {
        TRY(mayWrite());
        TRY(accounts.disable(user));
    }
    return {};
}

} // namespace

LdapSyncJob::LdapSyncJob(NodeBase &node, LdapDirectory &directory, const AccountOptions &options)
    : m_node(node), m_directory(directory), m_options(options),
      m_jobs(*node.leases, {PeriodicJob{ldapSyncJobName, ldapSyncRetry, std::bind_front(&LdapSyncJob::run, this)}},
             [](Database &, const Jobs::Run &) {}),
      m_thread(
          1s,
          [this] {
              if (const auto polled = poll(); !polled)
                  qCDebug(lcLdapSync).noquote() << "the LDAP sync is postponed:" << polled.error().detail;
          },
          [this] { m_database.reset(); })
{}

LdapSyncJob::~LdapSyncJob()
{
    m_jobs.stop();
    m_isStopping = true;
}

std::shared_ptr<const LdapConfig> LdapSyncJob::currentConfig()
{
    const auto config = m_directory.current().config.value_or(nullptr);
    return config && config->syncSchedule ? config : nullptr;
}

Result<void> LdapSyncJob::poll()
{
    m_config = currentConfig();
    if (!m_config) {
        warnAbout({});
        if (m_database)
            TRY(LdapStore(*m_database).removeJob());
        m_database.reset();
        return {};
    }
    if (!m_database)
        m_database = TRY(Database::open(m_node.database));
    LdapStore store(*m_database);
    const auto job = TRY(store.job());
    warnAbout(job);
    if (!job || m_schedule != m_config->syncSchedule->text()) {
        const TimePoint time = TRY(store.now());
        TRY(store.scheduleJob(m_config->syncSchedule->nextAfter(time)));
        m_schedule = m_config->syncSchedule->text();
    }
    m_hasRun = false;
    return m_jobs.runDue(*m_database);
}

void LdapSyncJob::warnAbout(const std::optional<ClusterJob> &job)
{
    if (job && job->isRunning)
        return;
    m_node.warnings.set({.kind = u"ldap-sync-failed"_s,
                         .text = userText("ldap.syncFailed", u"The last LDAP sync failed: %1"_s, job ? job->message : QString()),
                         .advice = userText("ldap.syncFailedAdvice",
                                            u"Removed users may still have access. Correct the cause, and run the job ldap-sync."_s)},
                        job && job->result == "failed"_L1);
}

Result<qint64> LdapSyncJob::run(Database &database, const JobGuard &guard)
{
    if (std::exchange(m_hasRun, true)) // Jobs asks for another batch after a large one
        return 0;
    LdapAccounts accounts(database, m_options);
    const auto holdsJob = [&]() -> Result<void> {
        if (m_isStopping)
            return fail(ErrorCode::Conflict, u"the node stopped during the sync"_s);
        return database.transact([&](Transaction &) { return guard(); });
    };
    // AccountSync opens its own transactions. A node that freezes just after this check can therefore still write one user.
    const auto mayWrite = [&]() -> Result<void> {
        if (currentConfig() != m_config)
            return fail(ErrorCode::Conflict, u"the sign-in settings changed during the sync"_s);
        return holdsJob();
    };
    Result<qint64> count = syncUsers(accounts, mayWrite);
    // Changed settings are not a failure: the sync starts again with them.
    for (auto config = currentConfig(); config && config != m_config && !m_isStopping; config = currentConfig()) {
        m_config = config;
        count = syncUsers(accounts, mayWrite);
    }
    TRY(holdsJob());
    const TimePoint time = TRY(accounts.store.now());
    const TimePoint next = m_config->syncSchedule->nextAfter(time);
    const bool mayRecover = !count && count.error().code != ErrorCode::Unprocessable;
    TRY(accounts.store.setNextRun(mayRecover ? std::min<TimePoint>(next, time + ldapSyncRetry) : next));
    return count;
}

/// Disables missing users only at the end, so that an unreachable server prevents all of it. Users who are marked as disabled do not wait.
Result<qint64> LdapSyncJob::syncUsers(LdapAccounts &accounts, const std::function<Result<void>()> &mayWrite)
{
    const auto users = TRY(accounts.store.users());
    LdapClient client(*m_config, m_isStopping);
    std::vector<LinkedLdapUser> missing;
    QStringList failures;
    Result<void> reachable;
    auto enabled = std::ranges::count(users, false, &LinkedLdapUser::isDisabled);
    for (const LinkedLdapUser &user : users) {
        const auto synced = client.find(user).and_then(
            [&](const std::optional<LdapUser> &found) { return mayWrite().and_then([&] { return accounts.update(user, found, {}); }); });
        if (!user.isDisabled && synced == LdapAccounts::Outcome::NoAccess)
            missing.push_back(user);
        if (!user.isDisabled && synced == LdapAccounts::Outcome::OtherMethod)
            --enabled;
        if (synced)
            continue;
        if (synced.error().code == ErrorCode::BadGateway) {
            reachable = tl::unexpected(synced.error());
            continue;
        }
        if (synced.error().code != ErrorCode::InvalidInput && synced.error().code != ErrorCode::Unprocessable)
            return tl::unexpected(synced.error());
        failures.append(u"%1: %2"_s.arg(user.login, synced.error().detail.english()));
        qCWarning(lcLdapSync).noquote() << "failed to synchronise" << failures.back();
    }
    TRY(reachable);
    TRY(disableMissingLdapUsers(accounts, missing, enabled, mayWrite));
    if (!failures.isEmpty())
        return fail(ErrorCode::Unprocessable,
                    u"%1 of %2 users were not synchronised, such as %3"_s.arg(failures.size()).arg(users.size()).arg(failures.front()));
    return std::ssize(users);
}

} // namespace mdash
