#include "features/api/resources/resource.h"

#include "base/utf8.h"

#include <QUuid>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString qualifiedResourceName(const ResourceGroup &group, const QString &name)
{
    return u"%1 \"%2\""_s.arg(fromUtf8(group.plural + '.' + group.name), name.left(100));
}

} // namespace

const std::vector<ResourceGroup> &resourceGroups()
{
    // clang-format off
    static const std::vector<ResourceGroup> groups{ // in the order of ContentKind
        {ContentKind::Folder, "folder.grafana.app", "Folder", "folder", "folders", {"v1", "v1beta1"},
         {{"access", "FolderAccessInfo"}, {"counts", "DescendantCounts"}, {"parents", "FolderInfoList"}}},
        {ContentKind::Dashboard, "dashboard.grafana.app", "Dashboard", "dashboard", "dashboards",
         {"v1", "v1beta1", "v0alpha1", "v2", "v2beta1", "v2alpha1"}, {{"dto", "DashboardWithAccessInfo"}}},
        {ContentKind::Playlist, "playlist.grafana.app", "Playlist", "playlist", "playlists", {"v1", "v0alpha1"}, {}},
        {{}, "rules.alerting.grafana.app", "AlertRule", "alertrule", "alertrules", {"v0alpha1"}, {}},
        {{}, "rules.alerting.grafana.app", "RecordingRule", "recordingrule", "recordingrules", {"v0alpha1"}, {}},
        {{}, "notifications.alerting.grafana.app", "Receiver", "receiver", "receivers", {"v1beta1", "v0alpha1"}, {}},
        {{}, "notifications.alerting.grafana.app", "RoutingTree", "routingtree", "routingtrees", {"v1beta1", "v0alpha1"}, {}},
        {{}, "notifications.alerting.grafana.app", "TemplateGroup", "templategroup", "templategroups", {"v1beta1", "v0alpha1"}, {}},
        {{}, "notifications.alerting.grafana.app", "TimeInterval", "timeinterval", "timeintervals", {"v1beta1", "v0alpha1"}, {}},
        {{}, "notifications.alerting.grafana.app", "InhibitionRule", "inhibitionrule", "inhibitionrules", {"v1beta1", "v0alpha1"}, {}},
    };
    // clang-format on
    return groups;
}

const ResourceGroup &resourceGroupOf(ContentKind content)
{
    return resourceGroups().at(static_cast<std::size_t>(content) - 1);
}

std::string resourceLabelsJson(const ResourceLabels &labels)
{
    std::string text;
    JsonWriter json(text);
    json.beginObject();
    for (auto each = labels.begin(); each != labels.end(); ++each)
        json.member(each.key().toStdString(), each.value());
    json.endObject();
    return text;
}

QString Resource::uid(ContentKind kind) const
{
    return QUuid::createUuidV5(QUuid(), u"%1 %2 %3"_s.arg(static_cast<int>(kind)).arg(id).arg(createdAt)).toString(QUuid::WithoutBraces);
}

tl::unexpected<Error> resourceNotFound(ContentKind kind, const QString &name)
{
    return resourceNotFound(resourceGroupOf(kind), name);
}

tl::unexpected<Error> resourceNotFound(const ResourceGroup &group, const QString &name)
{
    return fail(ErrorCode::NotFound, qualifiedResourceName(group, name) + u" not found"_s);
}

tl::unexpected<Error> resourceExists(ContentKind kind, const QString &name)
{
    return resourceExists(resourceGroupOf(kind), name);
}

tl::unexpected<Error> resourceExists(const ResourceGroup &group, const QString &name)
{
    std::string extra;
    JsonWriter(extra).member("name", name);
    return fail(ErrorCode::Conflict, qualifiedResourceName(group, name) + u" already exists"_s, u"resources.AlreadyExists"_s, extra);
}

tl::unexpected<Error> resourceInvalid(const QString &field, const UserText &problem)
{
    std::string extra;
    JsonWriter json(extra);
    json.key("causes").beginArray().beginObject().member("reason", "FieldValueInvalid").member("message", problem);
    json.member("field", field).endObject().endArray();
    return fail(ErrorCode::Unprocessable, field + u": "_s + problem, {}, extra);
}

Result<void> requireUnexpired(qint64 seq, qint64 newest)
{
    const qint64 oldest = std::max<qint64>(0, newest - 100'000);
    if (seq >= oldest && seq <= newest)
        return {};
    return fail(ErrorCode::Conflict,
                u"resourceVersion: expected %1 to %2, got %3; list the resources again"_s.arg(oldest).arg(newest).arg(seq),
                u"resources.Expired"_s);
}

tl::unexpected<Error> endOfDryRun()
{
    return fail(ErrorCode::NotImplemented, u"dry run"_s);
}

} // namespace mdash
