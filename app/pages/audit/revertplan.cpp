#include "pages/audit/revertplan.h"

#include "api/alerting/alertrules.h"
#include "base/try.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct RevertTexts
{
    Q_DECLARE_TR_FUNCTIONS(RevertTexts)
};

/// A kind of change that a request of the same kind can revert. In paths, `{}` is the event's object and `{org}` is the organisation.
struct Revertible
{
    enum Strategy {
        Patch, // the request contains only the fields to revert
        Replace, // the request contains all fields
        Switch, // the request path contains the value
        Membership, // the state is a list with one entry per organisation
        Versioned, // the request contains the expected version
        Restore, // the request restores an older version
    };
    QString kind, action; // action is a regular expression
    QString statePath;
    QStringList fields;
    QByteArray method;
    QString path;
    Strategy strategy = Patch;
    bool isOfOneOrganisation = false;
};

const std::vector<Revertible> &revertibles()
{
    using R = Revertible;
    // clang-format off
    static const std::vector<R> all{
        {u"user"_s, u"PUT /api/(user|users/[^/]+)"_s, u"/api/users/{}"_s, {u"login"_s, u"name"_s, u"email"_s, u"theme"_s}, "PUT", u"/api/users/{}"_s, R::Replace},
        {u"user"_s, u"POST /api/admin/users/[^/]+/(dis|en)able"_s, u"/api/users/{}"_s, {u"isDisabled"_s}, "POST", u"/api/admin/users/{}/"_s, R::Switch},
        {u"user"_s, u"PUT /api/admin/users/[^/]+/permissions"_s, u"/api/users/{}"_s, {u"isGrafanaAdmin"_s}, "PUT", u"/api/admin/users/{}/permissions"_s},
        {u"user"_s, u"PATCH /api/(org|orgs/[^/]+)/users/[^/]+"_s, u"/api/users/{}/orgs"_s, {u"role"_s}, "PATCH", u"/api/orgs/{org}/users/{}"_s, R::Membership},
        {u"organisation"_s, u"PUT /api/(org|orgs/[^/]+)"_s, u"/api/orgs/{}"_s, {u"name"_s}, "PUT", u"/api/orgs/{}"_s},
        {u"team"_s, u"PUT /api/teams/[^/]+"_s, u"/api/teams/{}"_s, {u"name"_s, u"email"_s}, "PUT", u"/api/teams/{}"_s, R::Replace, true},
        {u"service-account"_s, u"PATCH /api/serviceaccounts/[^/]+"_s, u"/api/serviceaccounts/{}"_s, {u"name"_s, u"role"_s, u"isDisabled"_s}, "PATCH", u"/api/serviceaccounts/{}"_s, R::Patch, true},
        {u"folder"_s, u"PUT /api/folders/[^/]+"_s, u"/api/folders/{}"_s, {u"title"_s, u"description"_s}, "PUT", u"/api/folders/{}"_s, R::Versioned, true},
        {u"folder"_s, u"POST /api/folders/[^/]+/move"_s, u"/api/folders/{}"_s, {u"parentUid"_s}, "POST", u"/api/folders/{}/move"_s, R::Patch, true},
        {u"dashboard"_s, u"(POST|PUT|PATCH) /[^?]*"_s, u"/api/dashboards/uid/{}"_s, {u"version"_s}, "POST", u"/api/dashboards/uid/{}/restore"_s, R::Restore, true}};
    // clang-format on
    return all;
}

/// A membership change is recorded as a list with only the changed entry. In that case, returns that entry.
QJsonObject recordedState(const std::optional<RawJson> &json)
{
    const QJsonDocument document = QJsonDocument::fromJson(json ? QByteArray::fromStdString(json->text) : QByteArray());
    const QJsonArray list = document.array();
    return list.size() == 1 ? list.first().toObject() : document.object();
}

QJsonObject currentState(const Revertible &kind, const ApiResponse &response, const QJsonValue &orgId)
{
    const QJsonDocument document = QJsonDocument::fromJson(response.body);
    if (kind.strategy == Revertible::Restore)
        return {{u"version"_s, document["meta"_L1]["version"_L1]}};
    for (const QJsonValue &membership : document.array()) {
        if (membership["orgId"_L1] == orgId)
            return membership.toObject();
    }
    return document.object();
}

/// The API omits empty strings, so a missing field counts as one.
QJsonValue fieldOfState(const QJsonObject &state, const QString &field)
{
    return state.contains(field) ? state[field] : QJsonValue(u""_s);
}

QString fieldText(const QJsonObject &state, const QString &field)
{
    return fieldOfState(state, field).toVariant().toString().left(200);
}

/// Also compares `version` and `updatedAt`, which reveal later changes to other fields.
Result<void> requireUnchanged(const QStringList &changed, const QJsonObject &after, const QJsonObject &now)
{
    QStringList fields = changed;
    for (const QString &mark : {u"version"_s, u"updatedAt"_s}) {
        if (after.contains(mark))
            fields.append(mark);
    }
    for (const QString &field : std::as_const(fields)) {
        if (fieldOfState(now, field) != fieldOfState(after, field))
            return fail(ErrorCode::Conflict, RevertTexts::tr("It has changed since: %1 is “%2”, expected “%3”.")
                                                 .arg(field, fieldText(now, field), fieldText(after, field)));
    }
    return {};
}

WriteRequest revertRequest(const Revertible &kind, QString path, const QStringList &changed, const QJsonObject &before,
                           const QJsonObject &now)
{
    QJsonObject body;
    for (const QString &field : kind.fields) {
        if (changed.contains(field) || kind.strategy == Revertible::Replace || kind.strategy == Revertible::Versioned)
            body.insert(field, fieldOfState(changed.contains(field) ? before : now, field));
    }
    if (kind.strategy == Revertible::Switch)
        path += before["isDisabled"_L1].toBool() ? "disable"_L1 : "enable"_L1;
    if (kind.strategy == Revertible::Versioned)
        body.insert("version"_L1, now["version"_L1]);
    const bool createsVersion = kind.strategy == Revertible::Versioned || kind.strategy == Revertible::Restore;
    return {.subject = RevertTexts::tr("Revert"),
            .call = ApiCall::submit(kind.method, path, QJsonDocument(body).toJson(QJsonDocument::Compact).toStdString()),
            .idempotency = createsVersion ? WriteRequest::Idempotency::Unknown : WriteRequest::Idempotency::Idempotent};
}

QString revertImpact(const Revertible &kind, const QStringList &changed, const QJsonObject &before, const QJsonObject &after)
{
    if (kind.strategy == Revertible::Restore)
        return RevertTexts::tr("Version %1 becomes the newest. The dashboard stays in its folder.").arg(fieldText(before, u"version"_s));
    QStringList messages;
    for (const QString &field : changed)
        messages.append(
            RevertTexts::tr("%1 changes back from “%2” to “%3”.").arg(field, fieldText(after, field), fieldText(before, field)));
    return messages.join(u' ');
}

Result<WriteRequest> requestToRestoreRule(const QString &uid, const ApiResponse &response)
{
    const RuleTrash trash = TRY(readResponse<RuleTrash>(response.body.toStdString()));
    if (std::ranges::find(trash.rules, uid, &RuleTrashEntry::uid) == trash.rules.end())
        return fail(ErrorCode::NotFound, RevertTexts::tr("It is no longer in the trash."));
    const QString path = u"/api/alerting/trash/%1/restore"_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(uid)));
    return WriteRequest{.subject = RevertTexts::tr("Revert"),
                        .call = ApiCall::submit("POST", path),
                        .idempotency = WriteRequest::Idempotency::NotFoundOnRepeat};
}

/// Only deletions that move the object to the trash can be reverted.
std::optional<RevertPlan> revertPlanOfDeletion(const AuditEvent &event)
{
    static const QRegularExpression ofRule(u"^DELETE /api/(alerting/rules|v1/provisioning/alert-rules)/[^/]+$"_s);
    static const QRegularExpression ofContent(u"^DELETE (/api/dashboards/uid|/api/folders|/apis/.*/(dashboards|folders))/[^/]+$"_s);
    if (event.action.contains(ofRule))
        return RevertPlan{u"/api/alerting/trash"_s, event.orgId,
                          RevertTexts::tr("The rule is restored from the trash and evaluated again."),
                          [uid = event.object](const ApiResponse &trash) { return requestToRestoreRule(uid, trash); }};
    if (event.action.contains(ofContent))
        return RevertPlan{{},
                          event.orgId,
                          RevertTexts::tr("Recently deleted opens and lists everything that would be restored."),
                          {},
                          u"bin/"_s + event.object};
    return {};
}

} // namespace

std::optional<RevertPlan> revertPlanOf(const AuditEvent &event)
{
    if (event.result != "ok"_L1 || event.object.isEmpty())
        return {};
    if (event.action.startsWith("DELETE "_L1))
        return revertPlanOfDeletion(event);
    if (!event.before || !event.after)
        return {};
    const auto kind = std::ranges::find_if(revertibles(), [&event](const Revertible &each) {
        return each.kind == event.kind && event.action.contains(QRegularExpression(QRegularExpression::anchoredPattern(each.action)));
    });
    const QJsonObject before = recordedState(event.before), after = recordedState(event.after);
    if (kind == revertibles().end() || before.contains("omitted"_L1) || after.contains("omitted"_L1))
        return {};
    if (kind->strategy == Revertible::Restore && !(before.size() == 1 && before.contains("version"_L1)))
        return {}; // the event is not a save
    QStringList changed = kind->fields;
    changed.removeIf([&](const QString &field) { return fieldOfState(before, field) == fieldOfState(after, field); });
    const auto isHidden = [&before](const QString &field) { return before[field].toString().contains("[hidden]"_L1); };
    if (changed.isEmpty() || std::ranges::any_of(changed, isHidden))
        return {};
    const auto filled = [&](QString path) {
        path.replace("{org}"_L1, fieldText(after, u"orgId"_s));
        return path.replace("{}"_L1, QString::fromLatin1(QUrl::toPercentEncoding(event.object)));
    };
    const auto requestFor = [&known = *kind, path = filled(kind->path), changed, before, after](const ApiResponse &response) {
        const QJsonObject now = currentState(known, response, after["orgId"_L1]);
        return requireUnchanged(changed, after, now).map([&] { return revertRequest(known, path, changed, before, now); });
    };
    return RevertPlan{filled(kind->statePath), kind->isOfOneOrganisation ? event.orgId : 0, revertImpact(*kind, changed, before, after),
                      requestFor};
}

} // namespace mdash::console
