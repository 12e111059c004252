#include "features/signin/accounts/accountsync.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "features/operations/audit/auditstore.h"
#include "features/operations/audit/statediff.h"
#include "features/signin/accounts/accountupdate.h"
#include "model/failurereason.h"
#include "platform/crypto/random.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcSignIn, "mdash.signin")

namespace {

Result<JsonDocument> auditedAccount(const User &user, const std::vector<SignInRole> &roles, QString SignInRole::*role,
                                    const QStringList &teams)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject().member("login", user.login).member("email", user.email).member("name", user.name);
    json.member("isGrafanaAdmin", user.isAdmin).member("isDisabled", user.isDisabled).rawMember("teams", jsonOf(teams));
    json.key("roles").beginObject();
    for (const SignInRole &each : roles) {
        if (!(each.*role).isEmpty())
            json.member(each.orgName.toStdString(), each.*role);
    }
    json.endObject().endObject();
    return JsonDocument::parse(text);
}

AuditEvent accountEvent(const QString &node, const QString &method, const User &user, const SyncCause &cause)
{
    return {.actor = user.login,
            .actorKind = u"user"_s,
            .userId = user.id.value,
            .node = node,
            .address = cause.address,
            .action = (cause.startsSession ? u"sign in with "_s : u"sync with "_s) + method,
            .kind = cause.startsSession ? u"session"_s : u"user"_s,
            .object = user.id.isSet() ? QString::number(user.id.value) : QString(),
            .status = 200,
            .objectName = user.login};
}

Result<void> auditAccountUpdate(Database &database, AuditEvent event, const AccountUpdate::Outcome &outcome, bool isAlwaysRecorded)
{
    const auto before = TRY(auditedAccount(outcome.before.value_or(User()), outcome.roles, &SignInRole::currentRole, outcome.teams.left));
    const auto after = TRY(auditedAccount(outcome.after, outcome.roles, &SignInRole::role, outcome.teams.joined));
    const bool hasChanged = before.root().json() != after.root().json();
    if (hasChanged) {
        const JsonValue previous = outcome.before ? before.root() : JsonValue();
        event.before = stateDiff(previous, after.root());
        event.after = stateDiff(after.root(), previous);
    }
    if (hasChanged || outcome.isNewLink || isAlwaysRecorded)
        TRY(AuditStore(database).insert(event));
    return {};
}

} // namespace

tl::unexpected<Error> refuseDisabledUser()
{
    return refuseSignIn(userText("signIn.userDisabled", u"Your account is disabled. Ask your administrator to enable it."_s));
}

Result<UserId> AccountSync::apply(const ExternalUser &user, const SyncCause &cause)
{
    return update(user, cause, {});
}

Result<bool> AccountSync::resync(UserId userId, const ExternalUser &user, const SyncCause &cause)
{
    return update(user, cause, userId).map(&UserId::isSet);
}

Result<bool> AccountSync::isDecidedBy(UserId userId, const QString &method)
{
    const auto policy = m_options.policy.get();
    QStringList methods = TRY(SyncStore(m_database).methodsByLatestSignIn(userId));
    methods.removeIf([&](const QString &each) { return !policy->methods.contains(each); });
    const QString latest = methods.value(0, method);
    return method == (latest == "authproxy"_L1 && methods.contains("ldap"_L1) ? u"ldap"_s : latest); // the proxy consults the directory
}

/// Returns no id if another method decides about @p resynced.
Result<UserId> AccountSync::update(const ExternalUser &user, const SyncCause &cause, UserId resynced)
{
    UserId conflictsWith;
    const auto attempt = [&](Transaction &transaction) -> Result<UserId> {
        if (resynced.isSet()) {
            TRY(SyncStore(m_database).lockUser(resynced));
            TRY(SyncStore(m_database).setMarkedDisabled(resynced, user.method, false));
            const bool decides = TRY(isDecidedBy(resynced, user.method));
            if (!decides)
                return UserId();
        }
        AccountUpdate update(m_database, transaction, m_options, user);
        const auto done = resynced.isSet() ? update.resync(resynced) : update.signIn();
        const AccountUpdate::Outcome &outcome = update.outcome();
        conflictsWith = outcome.conflictsWith;
        TRY(done);
        TRY(auditAccountUpdate(m_database, accountEvent(m_options.nodeName, user.method, outcome.after, cause), outcome,
                               cause.startsSession));
        if (cause.beforeCommit)
            TRY(cause.beforeCommit());
        return outcome.after.id;
    };
    auto result = m_database.transact(attempt);
    for (int retries = 3; retries > 0 && !result && result.error().code == ErrorCode::Conflict; --retries)
        result = m_database.transact(attempt);
    if (conflictsWith.isSet())
        TRY(SyncStore(m_database).recordConflict(user, conflictsWith));
    if (!result && result.error().code == ErrorCode::Conflict) // not a race: a service account or an organisation has the name
        return refuseSignIn(result.error().detail);
    return result;
}

/// Runs the real update and rolls it back, so that the two cannot disagree.
Result<SignInReport> AccountSync::preview(const ExternalUser &user, const Result<void> &mapping)
{
    SignInReport report{.sources = user.sources,
                        .steps = user.steps,
                        .subject = user.subject,
                        .login = user.login,
                        .email = user.email,
                        .name = user.name,
                        .groups = user.groups.value_or(QStringList())};
    if (!mapping) {
        report.refusal = withFailureReason(mapping.error(), true).detail;
        return report;
    }
    auto transaction = TRY(Transaction::begin(m_database));
    AccountUpdate update(m_database, transaction, m_options, user);
    const auto done = update.signIn();
    if (!done && done.error().code != ErrorCode::Unauthenticated && done.error().code != ErrorCode::Conflict)
        return tl::unexpected(done.error());
    const AccountUpdate::Outcome &outcome = update.outcome();
    report.refusal = done ? UserText() : done.error().detail;
    report.steps.insert(report.steps.end(), outcome.steps.begin(), outcome.steps.end());
    report.userId = outcome.before ? outcome.before->id.value : 0;
    report.isServerAdmin = outcome.after.isAdmin;
    report.roles = outcome.roles;
    report.teams = outcome.teams.teams;
    return report;
}

Result<bool> AccountSync::disableMissing(UserId userId, const QString &method)
{
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        UsersStore users(m_database);
        TRY(SyncStore(m_database).lockUser(userId));
        const auto user = TRY(users.find(userId));
        const bool decides = TRY(isDecidedBy(userId, method));
        if (!user || user->isDisabled || !decides || m_options.policy.get()->isAdministratorLogin(user->login))
            return false;
        const auto change = TRY(users.setDisabled(transaction, userId, true));
        if (change != UsersStore::Change::Done)
            return false;
        TRY(IdentitiesStore(m_database).setDisabledBySync(userId, method, true));
        AuditEvent event = accountEvent(m_options.nodeName, method, *user, {});
        event.before = RawJson{R"({"isDisabled":false})"};
        event.after = RawJson{R"({"isDisabled":true})"};
        TRY(AuditStore(m_database).insert(event));
        return true;
    });
}

Result<bool> AccountSync::disableMarked(UserId userId, const QString &method)
{
    const bool isDisabled = TRY(disableMissing(userId, method));
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        SyncStore store(m_database);
        TRY(store.lockUser(userId));
        const auto user = TRY(UsersStore(m_database).find(userId));
        const bool isNew = TRY(store.setMarkedDisabled(userId, method, true));
        if (!user || user->isDisabled)
            return isDisabled;
        // A user who has since signed in with another provider is not signed out again by every sync.
        const qint64 ended = TRY(store.endSessions(transaction, userId, isNew ? QString() : method));
        TRY(auditSignOut(*user, method, {}, ended));
        return false;
    });
}

Result<void> AccountSync::applyRefusal(const ExternalUser &user, const QString &address)
{
    if (!user.isRefusedByPolicy)
        return {};
    const auto link = TRY(AccountLink(m_database, user).find());
    if (!link)
        return {};
    return m_database.transact([&](Transaction &transaction) -> Result<void> {
        SyncStore store(m_database);
        TRY(store.lockUser(link->userId));
        const auto account = TRY(UsersStore(m_database).find(link->userId));
        if (!account)
            return {};
        const bool decides = TRY(isDecidedBy(account->id, user.method));
        if (decides && !m_options.policy.get()->isAdministratorLogin(account->login)) {
            AccountUpdate update(m_database, transaction, m_options, user);
            TRY(update.withdraw(*account));
            TRY(auditAccountUpdate(m_database, accountEvent(m_options.nodeName, user.method, *account, {address}), update.outcome(),
                                   false));
        }
        const qint64 ended = TRY(store.endSessions(transaction, account->id, decides ? QString() : user.method));
        return auditSignOut(*account, user.method, address, ended);
    });
}

Result<void> AccountSync::auditSignOut(const User &user, const QString &method, const QString &address, qint64 sessions)
{
    if (sessions == 0)
        return {};
    AuditEvent event = accountEvent(m_options.nodeName, method, user, {address});
    event.after = RawJson{R"({"endedSessions":)" + std::to_string(sessions) + '}'};
    TRY(AuditStore(m_database).insert(event));
    return {};
}

Result<void> AccountSync::recordSession(const User &user, const QString &method, const QString &address)
{
    TRY(AuditStore(m_database).insert(accountEvent(m_options.nodeName, method, user, {address, true})));
    return {};
}

void AccountSync::recordRefusal(const ExternalUser &user, const Error &reason, const QString &address)
{
    if (const auto applied = applyRefusal(user, address); !applied)
        qCWarning(lcSignIn) << "a refused user could not be signed out"
                            << "login" << user.login << "error" << applied.error().detail;
    const QString login = (user.login.isEmpty() ? user.email : user.login).left(190).remove(QChar::Null);
    AuditEvent event = accountEvent(m_options.nodeName, user.method, {.login = login}, {address, true});
    event.actorKind = login.isEmpty() ? u"anonymous"_s : u"user"_s;
    event.status = 401;
    event.message = withFailureReason(reason, true).detail.remove(QChar::Null);
    const bool repeatsWithEachRequest = user.method == "authproxy"_L1 || user.method == "jwt"_L1;
    if (!m_options.refusals->admit(repeatsWithEachRequest ? login + address + event.message : randomUid(), !user.subject.isEmpty()))
        return;
    qCWarning(lcSignIn) << "sign-in refused"
                        << "method" << user.method << "login" << login << "address" << address << "reason" << event.message;
    if (const auto written = AuditStore(m_database).insert(event); !written)
        qCWarning(lcSignIn) << "a refused sign-in is not in the audit log"
                            << "error" << written.error().detail;
}

} // namespace mdash
