#include "features/operations/audit/requestauditor.h"

#include "base/try.h"
#include "base/urlcredentials.h"
#include "base/utf8.h"
#include "features/operations/audit/auditnaming.h"
#include "features/operations/audit/statecredentials.h"
#include "features/operations/audit/statediff.h"
#include "platform/http/httpmetrics.h"
#include "platform/http/takeuntil.h"
#include "platform/work/workers.h"

#include <QLoggingCategory>
#include <QScopedValueRollback>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Q_LOGGING_CATEGORY(lcAuditLog, "mdash.auditlog")

/// A write request in progress.
struct RequestAuditor::Write
{
    enum class Recorded { Ahead, WithItsCommit, Afterwards };

    const AuditedObject &object;
    Recorded recorded;
    Principal caller;
    decltype(Request::params) params;
    AuditEvent event;
    std::optional<QString> signsInAs{}; // the login as entered
    std::optional<JsonDocument> before{};
};

namespace {

using AuditRecording = AuditedObject::Recording;

QString actorKindOf(const Principal &caller)
{
    switch (caller.kind) {
    case Principal::Kind::User: return u"user"_s;
    case Principal::Kind::ServiceAccount: return u"service-account"_s;
    case Principal::Kind::ApiKey: return u"api-key"_s;
    case Principal::Kind::Anonymous:
    case Principal::Kind::Nobody: break;
    }
    return u"anonymous"_s;
}

bool isAnonymous(const Principal &caller)
{
    return !caller.isSignedIn() || caller.kind == Principal::Kind::Anonymous;
}

/// The first non-empty result of @p valueOf for @p keys.
QString firstOfKeys(std::string_view keys, const auto &valueOf)
{
    QString value;
    while (value.isEmpty() && !keys.empty())
        value = valueOf(takeUntil(keys, ' '));
    return value;
}

QString keyIn(const JsonValue &object, std::string_view keys)
{
    return firstOfKeys(keys, [&](std::string_view key) {
        for (const JsonValue &owner : {object, object["result"]}) {
            if (const JsonValue value = owner[key]; value.exists())
                return value.isNumber() ? QString::number(value.integer()) : value.text();
        }
        return key == "name" ? object["metadata"][key].text() : QString(); // a resource's metadata.uid is not the object's UID
    });
}

std::optional<JsonDocument> jsonOfResponse(const Response &response)
{
    const auto *text = std::get_if<std::string>(&response.body);
    auto document = JsonDocument::parse(text && response.status < 300 ? std::string_view(*text) : std::string_view());
    return document ? std::optional(*std::move(document)) : std::nullopt;
}

std::optional<JsonDocument> jsonOfRequest(const Request &request)
{
    auto document = request.json();
    return document && !request.body.empty() ? std::optional(*std::move(document)) : std::nullopt;
}

JsonValue rootOfState(const std::optional<JsonDocument> &state)
{
    return state ? state->root() : JsonValue();
}

/// The path to record. It omits secrets.
QString auditedPathOf(const Route &route, const Request &request)
{
    return route.pattern.find("/:code") != std::string::npos ? fromUtf8(route.pattern) : fromUtf8(request.path);
}

AuditEvent auditEventOf(const Route &route, const Request &request, const Principal &caller, const QString &node)
{
    const AuditedObject &object = *route.effect.audited();
    return {.actor = caller.login.isEmpty() ? caller.name : caller.login,
            .actorKind = actorKindOf(caller),
            .userId = caller.userId.value,
            .orgId = caller.orgId.value,
            .node = node,
            .address = fromUtf8(request.clientAddress),
            .action = fromUtf8(methodName(route.method)).toUpper() + u' ' + auditedPathOf(route, request),
            .kind = fromUtf8(object.kind),
            .object = firstOfKeys(object.keys, [&](std::string_view key) { return request.param(key); }),
            .reason = caller.writeReason,
            .traceId = fromUtf8(request.traceId)};
}

std::optional<QString> submittedLogin(const Route &route, const Request &request)
{
    if (route.effect.audited()->recording != AuditRecording::SignIn)
        return std::nullopt;
    return request.json().map([](const JsonDocument &body) { return body.root().member("user").text(); }).value_or(QString());
}

/// Records only a summary. The dashboard versions hold the rest.
void describeSave(AuditEvent &event, const DashboardEntry &dashboard, bool isMoved)
{
    event.object = dashboard.uid;
    event.objectName = dashboard.title;
    if (dashboard.version > 1)
        event.before = RawJson{R"({"version":)" + std::to_string(dashboard.version - 1) + '}'};
    event.after = RawJson{jsonBody([&](JsonWriter &json) {
        json.beginObject().member("version", dashboard.version).member("title", dashboard.title);
        if (isMoved)
            json.member("moved", true);
        json.member("folderUid", dashboard.folderUid).endObject();
    })};
}

} // namespace

Reply RequestAuditor::serve(const Route &route, const Request &request, const Principal &caller, const Handler &response)
{
    const AuditedObject &object = *route.effect.audited();
    if (object.recording == AuditRecording::SignOut && isAnonymous(caller))
        return response(request, caller);
    using enum Write::Recorded;
    const auto recorded = isAnonymous(caller) || route.access.kind == Access::Kind::Public ? Afterwards
                          : object.recording == AuditRecording::DashboardSave              ? WithItsCommit
                                                                                           : Ahead;
    const auto write = std::make_shared<Write>(
        Write{object, recorded, caller, request.params, auditEventOf(route, request, caller, m_node), submittedLogin(route, request)});
    TRY(begin(*write, request));
    if (route.access.kind == Access::Kind::Public && object.recording == AuditRecording::State)
        nameByCode(m_names, write->event, rootOfState(jsonOfRequest(request)));
    const QScopedValueRollback current(m_current, write.get());
    const AuditScope scope(write->event.id);
    Reply reply = response(request, caller);
    if (const auto *ready = std::get_if<Result<Response>>(&reply)) {
        if (recorded == WithItsCommit && !*ready)
            write->event.objectName = auditNameIn(rootOfState(jsonOfRequest(request)), write->event.kind);
        end(*write, *ready);
        return reply;
    }
    return continueOn(m_worker, std::get<QFuture<Result<Response>>>(reply), [this, write](const Result<Response> &result) {
        end(*write, result);
        return result;
    });
}

Result<void> RequestAuditor::saved(Transaction &, const Principal &caller, const DashboardEntry &dashboard, const JsonValue &, bool isMoved)
{
    if (m_current && m_current->recorded != Write::Recorded::WithItsCommit && m_current->object.kind == "dashboard") {
        describeSave(m_current->event, dashboard, isMoved);
        return {};
    }
    if (m_current && m_current->object.recording == AuditRecording::TrashItem)
        return {}; // it is among the affected objects of its folder's event
    const bool isCommand = !caller.login.isEmpty(); // a command passes its name as the login
    AuditEvent event = m_current   ? m_current->event
                       : isCommand ? localAuditEvent(m_node, u"command-line"_s, caller.login, {})
                                   : localAuditEvent(m_node, u"provisioning"_s, u"save from a file"_s, {});
    event.kind = u"dashboard"_s;
    event.orgId = caller.orgId.value;
    event.status = 200;
    describeSave(event, dashboard, isMoved);
    return m_store.insertWithCommit(event);
}

Result<void> RequestAuditor::begin(Write &write, const Request &request)
{
    if (write.recorded != Write::Recorded::Ahead)
        return {};
    constexpr std::size_t maxNamingBodySize = 1u << 20;
    const bool keepsBody = write.object.recording == AuditRecording::Body;
    const auto body = keepsBody || request.body.size() <= maxNamingBodySize ? jsonOfRequest(request) : std::nullopt;
    write.before = stateOf(write);
    nameBeforeWrite(m_names, write.event, request, rootOfState(body), rootOfState(write.before));
    return m_store.insert(write.event).map([&](qint64 id) {
        write.event.id = id;
        if (keepsBody)
            write.event.after = stateDiff(rootOfState(body), {});
    });
}

/// Unauthenticated clients must not be able to fill the database.
bool RequestAuditor::needsEvent(const Write &write)
{
    constexpr int maxWrongPasswords = 30; // per minute
    const int status = write.event.status;
    if (write.recorded == Write::Recorded::WithItsCommit)
        return status >= 400 && status != 503;
    if (write.recorded == Write::Recorded::Ahead || status < 400)
        return true;
    if (!write.signsInAs || status != 401)
        return false;
    if (const TimePoint now = m_clock.now(); std::chrono::abs(now - m_minuteStarted) >= std::chrono::minutes(1)) {
        m_minuteStarted = now;
        m_wrongPasswords = 0;
    }
    return ++m_wrongPasswords <= maxWrongPasswords;
}

/// The write has already succeeded or failed, so its response is sent even if the event cannot be stored.
void RequestAuditor::end(Write &write, const Result<Response> &response)
{
    AuditEvent &event = write.event;
    event.status = response ? response->status : httpStatus(response.error().code);
    if (!needsEvent(write))
        return;
    if (event.status < 400)
        describeOutcome(write, *response);
    else
        event.before = event.after = std::nullopt;
    if (!response && response.error().code != ErrorCode::Internal)
        event.message = fromUtf8(withoutUrlCredentials(response.error().detail.toStdString(), hiddenInAudit));
    if (response && write.signsInAs == QString()) // a sign-in by code names its user only in the response
        write.signsInAs = rootOfState(jsonOfResponse(*response))["user"].text();
    if (write.signsInAs)
        recordSignInActor(event, *write.signsInAs);
    if (const auto written = event.id > 0 ? m_store.complete(event) : m_store.insert(event).map([](qint64) {}); !written)
        qCWarning(lcAuditLog) << "a result is not in the audit log"
                              << "action" << event.action << "actor" << event.actor << "status" << event.status << "error"
                              << written.error().detail;
}

void RequestAuditor::describeOutcome(Write &write, const Response &response)
{
    AuditEvent &event = write.event;
    const bool isInTrash = write.object.recording == AuditRecording::TrashItem;
    if ((event.object.isEmpty() || isInTrash) && !write.object.keys.empty())
        event.object = keyIn(rootOfState(jsonOfResponse(response)), write.object.keys);
    if (write.object.shownAt.empty() || write.recorded != Write::Recorded::Ahead) {
        if (event.objectName.isEmpty() || isInTrash)
            event.objectName = m_names.lastKnown(event.kind, event.orgId, event.object);
        return;
    }
    std::string_view keys = write.object.keys;
    const std::string_view ownKey = takeUntil(keys, ' ');
    auto state = stateOf(write);
    if (!state && write.before && !event.action.startsWith("DELETE "_L1)) { // a rename can change the key
        for (auto &[name, value] : write.params) {
            if (name == ownKey)
                value = keyIn(rootOfState(jsonOfResponse(response)), ownKey).toStdString();
        }
        state = stateOf(write);
    }
    const JsonValue before = rootOfState(write.before), after = rootOfState(state);
    event.before = stateDiff(before, after);
    event.after = stateDiff(after, before);
    if (const QString own = keyIn(after.exists() ? after : before, ownKey); !own.isEmpty() && event.kind != "rule-group"_L1)
        event.object = own;
    nameAfterWrite(m_names, event, after);
}

/// An unknown login is not recorded, because it may be a password typed into the wrong field.
void RequestAuditor::recordSignInActor(AuditEvent &event, const QString &typed)
{
    const auto user = m_users.findByIdentifier(typed).value_or(std::nullopt);
    event.actor = user ? user->login : QString();
    event.actorKind = user ? u"user"_s : u"anonymous"_s;
    event.userId = user ? user->id.value : 0;
    event.orgId = 0;
}

/// The route is looked up by its pattern, so that a key can never select a different route.
std::optional<JsonDocument> RequestAuditor::stateOf(const Write &write) const
{
    const std::string_view pattern = write.object.shownAt;
    const auto match = pattern.empty() ? std::nullopt : m_router->match(Method::Get, pattern);
    if (!match)
        return std::nullopt;
    Request request{.path = std::string(pattern), .params = write.params};
    for (const auto &[name, ignored] : match->params) {
        if (!request.param(name).isEmpty())
            continue;
        if (write.event.object.isEmpty())
            return std::nullopt;
        request.params.emplace_back(name, write.event.object.toStdString());
    }
    const Reply reply = m_router->at(match->index).handler(request, write.caller);
    const auto *ready = std::get_if<Result<Response>>(&reply);
    return ready && *ready ? jsonOfResponse(**ready) : std::nullopt;
}

} // namespace mdash
