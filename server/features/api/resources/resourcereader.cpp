#include "features/api/resources/resourcereader.h"

#include "base/try.h"
#include "base/utf8.h"
#include "features/api/resources/resourcejson.h"
#include "model/accessdenied.h"
#include "platform/http/resourcestatus.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 resourceBatchSize = 200;

/// The grants of a deleted object are suspended. As long as its folder exists, the remaining grants give the caller no more than before.
Right permissionOnResource(const Principal &caller, const CallerRights &permissions, const OrgContent &content, ContentKind kind,
                           const Resource &resource)
{
    if (caller.role == OrgRole::Admin || (resource.isDeleted() && caller.userId.isSet() && resource.updatedById == caller.userId))
        return Right::Admin;
    if (kind == ContentKind::Playlist)
        return caller.role >= OrgRole::Editor ? Right::Edit : Right::View;
    SecuredObject object{kind == ContentKind::Folder ? SecuredObject::Kind::Folder : SecuredObject::Kind::Dashboard, resource.id, {}};
    const FolderEntry *owner = content.folder(resource.folder);
    if (owner && resource.isDeleted() && owner->createdAt > resource.updatedAt)
        return Right::None; // a different folder with the same uid
    for (const FolderEntry *folder : content.path(resource.folder))
        object.folders.push_back(folder->id);
    return !owner && (resource.isRestricted || !resource.folder.isEmpty()) ? Right::None : permissions.on(object);
}

} // namespace

Result<ResourceQuery> ResourceQuery::parse(ContentKind kind, const QString &labelSelector, const QString &fieldSelector)
{
    const auto byLabel = TRY(ResourceSelector::parse(u"labelSelector"_s, labelSelector));
    const auto byField =
        TRY(ResourceSelector::parse(u"fieldSelector"_s, fieldSelector, {u"metadata.name"_s, u"metadata.namespace"_s, u"spec.title"_s}));
    ResourceQuery query{.kind = kind, .labels = byLabel, .fields = byField};
    query.name = query.fields.take(u"metadata.name"_s);
    if (query.labels.take(u"grafana.app/get-trash"_s) == u"true"_s)
        query.of = Of::Trash;
    if (query.labels.take(u"grafana.app/get-history"_s) == u"true"_s)
        query.of = Of::History;
    if (query.of == Of::History && !query.name)
        return fail(ErrorCode::InvalidInput,
                    u"fieldSelector: expected metadata.name=NAME to list a history, got \"%1\""_s.arg(fieldSelector.left(60)));
    return query;
}

bool ResourceQuery::matches(OrgId orgId, const Resource &resource) const
{
    const ResourceLabels values{
        {u"metadata.name"_s, resource.name}, {u"metadata.namespace"_s, fromUtf8(namespaceOf(orgId))}, {u"spec.title"_s, resource.title}};
    return (!name || *name == resource.name) && fields.matches(values) && labels.matches(shownResourceLabels(resource));
}

QString ResourceQuery::cursorOf(const Resource &resource) const
{
    return of == Of::Present ? resource.name : QString::number(of == Of::History ? resource.generation : resource.id);
}

Result<std::vector<Right>> ResourceReader::permissionsOn(const Principal &caller, ContentKind kind, const std::vector<Resource> &resources)
{
    if (resources.empty())
        return std::vector<Right>();
    const CallerRights permissions = TRY(m_permissions.rightsOf(caller));
    return m_catalogue.read(m_content, caller.orgId, [&](const OrgContent &content) {
        std::vector<Right> each;
        for (const Resource &resource : resources)
            each.push_back(permissionOnResource(caller, permissions, content, kind, resource));
        return each;
    });
}

Result<Resource> ResourceReader::find(const Principal &caller, ContentKind kind, const QString &name, Right minPermission)
{
    auto found = TRY(store(caller, kind).find(name));
    if (!found)
        return resourceNotFound(kind, name);
    const auto permissions = TRY(permissionsOn(caller, kind, {*found}));
    if (permissions.at(0) < minPermission)
        return tl::unexpected(accessDenied(fromUtf8(resourceGroupOf(kind).plural + (minPermission == Right::View ? ":read" : ":write"))));
    return std::move(*found);
}

Result<Resource> ResourceReader::get(const Principal &caller, ContentKind kind, const QString &name, qint64 seq)
{
    auto found = find(caller, kind, name, Right::View);
    if (found && seq != 0 && seq < found->seq) {
        const Resource now = TRY(find(caller, kind, name, Right::Edit));
        auto old = TRY(store(caller, kind).asOf(now.id, seq));
        if (!old)
            return fail(ErrorCode::NotFound, u"resourceVersion: expected a version from the history, got %1"_s.arg(seq));
        found = std::move(*old);
    }
    if (!found)
        return found;
    const auto isLoaded = TRY(store(caller, kind).load(*found));
    if (!isLoaded)
        return fail(ErrorCode::Unavailable, u"the object changed while it was being read"_s);
    return found;
}

ResourcesStore::Resources ResourceReader::batch(const Principal &caller, const ResourceQuery &query, const QString &cursor)
{
    ResourcesStore rows = store(caller, query.kind);
    if (query.of == ResourceQuery::Of::Trash)
        return rows.trash(cursor.isEmpty() ? std::numeric_limits<qint64>::max() : cursor.toLongLong(), resourceBatchSize);
    if (!query.name)
        return rows.after(cursor, resourceBatchSize);
    if (query.of == ResourceQuery::Of::Present)
        return rows.find(*query.name).map([](const std::optional<Resource> &one) {
            return one ? std::vector{*one} : std::vector<Resource>();
        });
    return find(caller, query.kind, *query.name, Right::Edit).and_then([&](const Resource &now) {
        auto older = rows.history(now.id, cursor.isEmpty() ? now.generation : cursor.toInt(), resourceBatchSize);
        if (older && cursor.isEmpty())
            older->insert(older->begin(), now);
        return older;
    });
}

Result<void> ResourceReader::forEach(const Principal &caller, const ResourceQuery &query, QString cursor,
                                     const std::function<Result<bool>(Resource &)> &take, std::size_t preloaded)
{
    const Right minPermission = query.of == ResourceQuery::Of::Trash ? Right::Edit : Right::View;
    for (;;) {
        auto resources = TRY(batch(caller, query, cursor));
        const auto permissions = TRY(permissionsOn(caller, query.kind, resources));
        std::vector<Resource> wanted;
        for (std::size_t i = 0; i < resources.size(); ++i) {
            cursor = query.cursorOf(resources.at(i));
            if (permissions.at(i) >= minPermission && query.matches(caller.orgId, resources.at(i)))
                wanted.push_back(std::move(resources.at(i)));
        }
        TRY(store(caller, query.kind).preload(std::span(wanted).first(std::min(preloaded, wanted.size()))));
        for (Resource &each : wanted) {
            Resource resource = std::move(each);
            if (const auto shouldContinue = take(resource); !shouldContinue || !*shouldContinue)
                return shouldContinue.map([](bool) {});
        }
        if (std::ssize(resources) < resourceBatchSize)
            return {};
    }
}

} // namespace mdash
