#pragma once

#include "api/codec/described.h"

#include <QString>

#include <optional>

namespace mdash {

/// An object that a write changed along with its own, such as a rule in a deleted folder.
struct AffectedObject
{
    QString kind, object, name; // as in AuditEvent
    QString change; // "created", "changed", "deleted" or "restored"
};
template<>
inline constexpr auto members<AffectedObject> =
    MemberList{member("kind", &AffectedObject::kind), member("object", &AffectedObject::object), member("name", &AffectedObject::name),
               member("change", &AffectedObject::change)};

/// A sentence about an event. Clients replace {actor}, {name}, {related}, {old} and {new}, and {object} by the object's kind and name.
struct AuditWording
{
    UserText text;
    QString field = {}, oldValue = {}, newValue = {};
};

template<>
inline constexpr auto members<AuditWording> = MemberList{member("text", &AuditWording::text), sparse("field", &AuditWording::field),
                                                         sparse("old", &AuditWording::oldValue), sparse("new", &AuditWording::newValue)};

/// One write or attempted write.
struct AuditEvent
{
    qint64 id = 0;
    qint64 time = 0; // epoch ms by the database clock
    QString actor; // login, or the name of an API key
    QString actorKind; // "user", "service-account", "api-key", "anonymous", "provisioning" or "command-line"
    qint64 userId = 0, orgId = 0; // 0 if there is none
    QString node; // node name
    QString address; // client address
    QString action; // such as "POST /api/folders"; without the query string and without secrets in the path
    QString kind; // kind of the object, such as "dashboard" or "user"; "other" if the server has no name for it
    QString object; // uid, id or name of the object; may be empty
    QString result; // "ok", "failed" or "unknown" (in progress, or the node crashed before it recorded the result)
    int status = 0; // HTTP response status
    QString message; // why it failed
    QString reason; // the reason given when the session opened its write window
    QString traceId;
    // The fields that differ. Absent if the object did not exist before or after the write, or if its content is not recorded.
    std::optional<RawJson> before, after;
    QString objectName = {}; // the name before the write, or the name at creation; may be empty
    QString relatedName = {}; // name of a related member, token, folder or similar; after a rename, the new name
    QString orgName = {}; // the current name; empty if the organisation was deleted
    std::vector<AffectedObject> affected = {}; // a page has the first 100, starting with those that match its filter
    qint64 affectedCount = 0;
    std::optional<AuditWording> wording = {}; // not stored or exported
};
template<>
inline constexpr auto members<AuditEvent> = MemberList{member("id", &AuditEvent::id),
                                                       member("time", &AuditEvent::time),
                                                       member("actor", &AuditEvent::actor),
                                                       member("actorKind", &AuditEvent::actorKind),
                                                       member("userId", &AuditEvent::userId),
                                                       member("orgId", &AuditEvent::orgId),
                                                       member("node", &AuditEvent::node),
                                                       member("address", &AuditEvent::address),
                                                       member("action", &AuditEvent::action),
                                                       member("kind", &AuditEvent::kind),
                                                       member("object", &AuditEvent::object),
                                                       member("result", &AuditEvent::result),
                                                       member("status", &AuditEvent::status),
                                                       sparse("message", &AuditEvent::message),
                                                       sparse("reason", &AuditEvent::reason),
                                                       sparse("traceId", &AuditEvent::traceId),
                                                       member("before", &AuditEvent::before),
                                                       member("after", &AuditEvent::after),
                                                       sparse("objectName", &AuditEvent::objectName),
                                                       sparse("relatedName", &AuditEvent::relatedName),
                                                       sparse("orgName", &AuditEvent::orgName),
                                                       sparse("affected", &AuditEvent::affected),
                                                       sparse("affectedCount", &AuditEvent::affectedCount),
                                                       sparse("wording", &AuditEvent::wording)};

/// GET /api/audit, newest first.
struct AuditPage
{
    std::vector<AuditEvent> events;
    qint64 next = 0; // pass it as `?next=` to get older events; 0 if there are none
    QString query = {}; // the search words
};
template<>
inline constexpr auto members<AuditPage> =
    MemberList{member("events", &AuditPage::events), member("next", &AuditPage::next), sparse("query", &AuditPage::query)};

/// PUT /api/user/write-window.
struct WriteWindowOpening
{
    QString reason;
};
template<>
inline constexpr auto members<WriteWindowOpening> = MemberList{member("reason", &WriteWindowOpening::reason)};

/// Response of GET, PUT and DELETE /api/user/write-window.
struct WriteWindow
{
    bool isGuarded = false; // the session can write only while a window is open
    qint64 remainingMs = 0; // 0 if no window is open
    QString reason;
};
template<>
inline constexpr auto members<WriteWindow> = MemberList{
    member("isGuarded", &WriteWindow::isGuarded), member("remainingMs", &WriteWindow::remainingMs), sparse("reason", &WriteWindow::reason)};

} // namespace mdash
