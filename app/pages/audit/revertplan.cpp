#include "pages/audit/reversal.h"

#include "api/alertrules.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct ReversalTexts
{
    Q_DECLARE_TR_FUNCTIONS(ReversalTexts)
};

/// A kind of change that the same kind of order takes back. In paths, `{}` is the event's object and `{org}` the organisation.
struct Revertible
{
    enum Manner {
        Patch, // the order names what goes back
        Replace, // it names all fields
        Switch, // its path says the value
        Membership, // the state is a list by organisation
        Versioned, // it names the version that it expects
        Restore, // of an older version
    };
    QString kind, action; // a pattern
    QString statePath;
    QStringList fields;
    QByteArray method;
    QString path;
    Manner manner = Patch;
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

/// Of a membership's list, which has only the one that changed, the only element.
QJsonObject recordedState(const std::optional<RawJson> &json)
{
    const QJsonDocument document = QJsonDocument::fromJson(json ? QByteArray::fromStdString(json->text) : QByteArray());
    const QJsonArray list = document.array();
    return list.size() == 1 ? list.first().toObject() : document.object();
}

QJsonObject presentState(const Revertible &kind, const ApiAnswer &answer, const QJsonValue &orgId)
{
    const QJsonDocument document = QJsonDocument::fromJson(answer.body);
    if (kind.manner == Revertible::Restore)
        return {{u"version"_s, document["meta"_L1]["version"_L1]}};
    for (const QJsonValue &membership : document.array()) {
        if (membership["orgId"_L1] == orgId)
            return membership.toObject();
    }
    return document.object();
}

/// Routes leave out texts that are empty.
QJsonValue fieldOfState(const QJsonObject &state, const QString &field)
{
    return state.contains(field) ? state[field] : QJsonValue(u""_s);
}

QString fieldText(const QJsonObject &state, const QString &field)
{
    return fieldOfState(state, field).toVariant().toString().left(200);
}

/// Versions and times of change tell of later changes to other fields, too.
Result<void> requireAsLeft(const QStringList &changed, const QJsonObject &after, const QJsonObject &now)
{
    QStringList fields = changed;
    for (const QString &mark : {u"version"_s, u"updatedAt"_s}) {
        if (after.contains(mark))
            fields.append(mark);
    }
    for (const QString &field : std::as_const(fields)) {
        if (fieldOfState(now, field) != fieldOfState(after, field))
            return fail(ErrorCode::Conflict, ReversalTexts::tr("It has changed since: %1 is “%2”, expected “%3”.")
                                                 .arg(field, fieldText(now, field), fieldText(after, field)));
    }
    return {};
}

Order revertingOrder(const Revertible &kind, QString path, const QStringList &changed, const QJsonObject &before, const QJsonObject &now)
{
    QJsonObject body;
    for (const QString &field : kind.fields) {
        if (changed.contains(field) || kind.manner == Revertible::Replace || kind.manner == Revertible::Versioned)
            body.insert(field, fieldOfState(changed.contains(field) ? before : now, field));
    }
    if (kind.manner == Revertible::Switch)
        path += before["isDisabled"_L1].toBool() ? "disable"_L1 : "enable"_L1;
    if (kind.manner == Revertible::Versioned)
        body.insert("version"_L1, now["version"_L1]);
    const bool makesVersion = kind.manner == Revertible::Versioned || kind.manner == Revertible::Restore;
    return {.about = ReversalTexts::tr("Revert"),
            .call = ApiCall::order(kind.method, path, QJsonDocument(body).toJson(QJsonDocument::Compact).toStdString()),
            .twice = makesVersion ? Order::Twice::Unknown : Order::Twice::Harmless};
}

QString reversalImpact(const Revertible &kind, const QStringList &changed, const QJsonObject &before, const QJsonObject &after)
{
    if (kind.manner == Revertible::Restore)
        return ReversalTexts::tr("Version %1 becomes the newest. The dashboard stays in its folder.").arg(fieldText(before, u"version"_s));
    QStringList sentences;
    for (const QString &field : changed)
        sentences.append(
            ReversalTexts::tr("%1 changes back from “%2” to “%3”.").arg(field, fieldText(after, field), fieldText(before, field)));
    return sentences.join(u' ');
}

Result<Order> orderToRestoreRule(const QString &uid, const ApiAnswer &answer)
{
    return readAnswer<RuleBin>(answer.body.toStdString()).and_then([&uid](const RuleBin &bin) -> Result<Order> {
        if (std::ranges::find(bin.rules, uid, &RuleBinEntry::uid) == bin.rules.end())
            return fail(ErrorCode::NotFound, ReversalTexts::tr("It is no longer in the trash."));
        const QString path = u"/api/alerting/bin/%1/restore"_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(uid)));
        return Order{.about = ReversalTexts::tr("Revert"), .call = ApiCall::order("POST", path), .twice = Order::Twice::FindsNothing};
    });
}

/// Of what goes to a bin.
std::optional<Reversal> reversalOfDeletion(const AuditEvent &event)
{
    static const QRegularExpression ofRule(u"^DELETE /api/(alerting/rules|v1/provisioning/alert-rules)/[^/]+$"_s);
    static const QRegularExpression ofContent(u"^DELETE (/api/dashboards/uid|/api/folders|/apis/.*/(dashboards|folders))/[^/]+$"_s);
    if (event.action.contains(ofRule))
        return Reversal{u"/api/alerting/bin"_s, event.orgId, ReversalTexts::tr("The rule is restored from the trash and evaluated again."),
                        [uid = event.object](const ApiAnswer &bin) { return orderToRestoreRule(uid, bin); }};
    if (event.action.contains(ofContent))
        return Reversal{
            {}, event.orgId, ReversalTexts::tr("The trash opens and lists what would be restored with it."), {}, u"bin/"_s + event.object};
    return {};
}

} // namespace

std::optional<Reversal> reversalOf(const AuditEvent &event)
{
    if (event.result != "ok"_L1 || event.object.isEmpty())
        return {};
    if (event.action.startsWith("DELETE "_L1))
        return reversalOfDeletion(event);
    if (!event.before || !event.after)
        return {};
    const auto kind = std::ranges::find_if(revertibles(), [&event](const Revertible &each) {
        return each.kind == event.kind && event.action.contains(QRegularExpression(QRegularExpression::anchoredPattern(each.action)));
    });
    const QJsonObject before = recordedState(event.before), after = recordedState(event.after);
    if (kind == revertibles().end() || before.contains("omitted"_L1) || after.contains("omitted"_L1))
        return {};
    if (kind->manner == Revertible::Restore && !(before.size() == 1 && before.contains("version"_L1)))
        return {}; // not a save
    QStringList changed = kind->fields;
    changed.removeIf([&](const QString &field) { return fieldOfState(before, field) == fieldOfState(after, field); });
    const auto isHidden = [&before](const QString &field) { return before[field].toString().contains("[hidden]"_L1); };
    if (changed.isEmpty() || std::ranges::any_of(changed, isHidden))
        return {};
    const auto filled = [&](QString path) {
        path.replace("{org}"_L1, fieldText(after, u"orgId"_s));
        return path.replace("{}"_L1, QString::fromLatin1(QUrl::toPercentEncoding(event.object)));
    };
    const auto orderFor = [&known = *kind, path = filled(kind->path), changed, before, after](const ApiAnswer &answer) {
        const QJsonObject now = presentState(known, answer, after["orgId"_L1]);
        return requireAsLeft(changed, after, now).map([&] { return revertingOrder(known, path, changed, before, now); });
    };
    return Reversal{filled(kind->statePath), kind->isOfOneOrganisation ? event.orgId : 0, reversalImpact(*kind, changed, before, after),
                    orderFor};
}

} // namespace mdash::console
