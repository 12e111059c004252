#include "features/api/resources/resourcewriter.h"

#include "base/timestamp.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/api/resources/jsonpatch.h"
#include "features/api/resources/resourcejson.h"
#include "features/dashboards/content/slug.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

tl::unexpected<Error> resourceConflict()
{
    return fail(ErrorCode::PreconditionFailed, u"the object has been modified; get the latest version and try again"_s);
}

Result<void> checkResourcePreconditions(const ResourcePreconditions &wanted, ContentKind kind, const Resource &resource)
{
    const auto same = [](const QString &field, const QString &sent, const QString &stored) -> Result<void> {
        if (sent.isEmpty() || sent == stored)
            return {};
        return fail(ErrorCode::Conflict,
                    u"the object has been modified: %1: expected \"%2\", got \"%3\""_s.arg(field, stored, sent.left(60)));
    };
    TRY(same(u"uid"_s, wanted.uid, resource.uid(kind)));
    return same(u"resourceVersion"_s, wanted.resourceVersion, QString::number(resource.seq));
}

Result<Resource> retryOnConflict(const std::function<Result<Resource>()> &attempt)
{
    for (int left = 50;; --left) { // each retry means that another writer succeeded
        auto done = attempt();
        if (done || done.error().code != ErrorCode::PreconditionFailed || left == 0)
            return done;
    }
}

/// Whether @p body is @p item as listed by the trash, rather than an export from before the deletion or another object with the same name.
bool isListedTrashItem(const ResourceBody &body, const TrashItem &item)
{
    return !item.isUidInUse && body.document.root()["metadata"]["deletionTimestamp"].isString() &&
           body.preconditions.uid == Resource{.id = item.id, .createdAt = item.createdAt}.uid(item.kind);
}

} // namespace

Result<Resource> ResourceWriter::commit(const ResourceWrite &write, const Resource &previous, qint64 generation, const ResourceBody &body,
                                        const Step &step)
{
    ResourcesStore store = m_reader.store(write.caller, write.type.content);
    Resource written;
    const auto done = step([&]() -> Result<void> {
        auto found = TRY(store.find(body.name));
        written = found.value_or(Resource());
        if (written.generation != generation || written.revision != previous.revision || (previous.id != 0 && written.id != previous.id))
            return resourceConflict();
        written.labels = body.labels;
        written.annotations = body.annotations;
        ++written.revision;
        auto stored = store.load(written).and_then([&](bool) { return store.putMetadata(written); });
        if (stored && !body.message.isEmpty() && std::exchange(written.note, body.message) != body.message)
            stored = store.setMessage(written);
        return stored && write.isDryRun ? endOfDryRun() : stored;
    });
    if (!done && done.error() != endOfDryRun().value())
        return tl::unexpected(done.error());
    if (write.isDryRun)
        written.seq = previous.seq;
    return written;
}

Result<Resource> ResourceWriter::create(const ResourceWrite &write, const ResourceBody &body)
{
    if (const QString &version = body.preconditions.resourceVersion; !version.isEmpty())
        return fail(ErrorCode::InvalidInput,
                    u"metadata.resourceVersion: must not be set on a new object, got \"%1\""_s.arg(version.left(60)));
    if (problemWithUid(body.name))
        return resourceInvalid(u"metadata.name"_s, u"expected 1 to 40 letters, digits, '-' and '_', got \"%1\""_s.arg(body.name.left(60)));
    const auto deleted = TRY(m_trashList.list(write.caller, {.kind = write.type.content, .uid = body.name}));
    if (const auto item = std::ranges::find_if(deleted, std::bind_front(isListedTrashItem, std::cref(body))); item != deleted.end())
        return restore(write, *item, body);
    auto created =
        commit(write, {}, 1, body, [&](const BeforeCommit &last) { return m_kinds.save(write.caller, write.type, body, true, last); });
    const bool mayBeTaken =
        !created && (created.error().code == ErrorCode::Conflict || created.error().code == ErrorCode::PreconditionFailed);
    if (mayBeTaken && m_reader.store(write.caller, write.type.content).find(body.name).value_or(std::nullopt))
        return resourceExists(write.type.content, body.name);
    return created;
}

/// Restores the item, then saves the client's changes to it as an update.
Result<Resource> ResourceWriter::restore(const ResourceWrite &write, const TrashItem &item, ResourceBody body)
{
    ResourcesStore store = m_reader.store(write.caller, item.kind);
    Resource restored;
    const auto last = [&] {
        return store.find(item.uid)
            .and_then([&](const std::optional<Resource> &found) { return store.load(restored = found.value_or(Resource())); })
            .and_then([&](bool) { return write.isDryRun ? endOfDryRun() : Result<void>(); });
    };
    const auto warnings = m_trash.restore(write.caller, {item}, {.folderUid = body.folder, .last = last});
    if (!warnings && warnings.error() == endOfDryRun().value())
        return restored;
    TRY(warnings);
    for (const QString &warning : *warnings)
        qWarning().noquote() << warning;
    body.preconditions = {};
    body.folder = restored.folder;
    return update(write, item.uid, [&](const JsonValue &) { return body; });
}

Result<Resource> ResourceWriter::update(const ResourceWrite &write, const QString &name, const Change &change)
{
    return retryOnConflict([&] { return updateOnce(write, name, change); });
}

Result<Resource> ResourceWriter::updateOnce(const ResourceWrite &write, const QString &name, const Change &change)
{
    const ContentKind kind = write.type.content;
    auto previous = TRY(m_reader.find(write.caller, kind, name, Right::Edit));
    TRY(m_reader.store(write.caller, kind).load(previous));
    const auto shown = TRY(JsonDocument::parse(resourceJson(write.type, write.caller.orgId, previous)));
    const auto body = TRY(change(shown.root()));
    TRY(checkResourcePreconditions(body.preconditions, kind, previous));

    // A spec that is sent back unmodified is not a change, so a spec converted for this client never replaces the stored one.
    const auto spec = JsonDocument::parse(specWithoutIdentity(body.spec));
    const bool keepsSpec = spec && isEquivalentJson(spec->root(), shown.root()["spec"]);
    if (!keepsSpec || body.folder != previous.folder) {
        return commit(write, previous, previous.generation + 1, body, [&](const BeforeCommit &last) {
            return keepsSpec && kind == ContentKind::Dashboard ? m_kinds.saveDashboard(write.caller, previous.data.value_or(""), body, last)
                                                               : m_kinds.save(write.caller, write.type, body, false, last);
        });
    }
    if (body.labels == previous.labels && body.annotations == previous.annotations &&
        (body.message.isEmpty() || body.message == previous.note))
        return previous;
    return commit(write, previous, previous.generation, body, [&](const BeforeCommit &last) { return touch(write, previous, last); });
}

Result<void> ResourceWriter::touch(const ResourceWrite &write, const Resource &resource, const BeforeCommit &last)
{
    if (!resource.allowsChanges)
        return fail(ErrorCode::InvalidInput, u"Cannot save provisioned dashboard"_s);
    return m_database.transact([&](Transaction &transaction) {
        transaction.publish(u"resource"_s, resource.name);
        return m_content.nextSequence(write.caller.orgId)
            .and_then([&](qint64 seq) { return m_reader.store(write.caller, write.type.content).touch(resource.id, seq); })
            .and_then(last);
    });
}

Result<Resource> ResourceWriter::remove(const ResourceWrite &write, const QString &name, const ResourcePreconditions &preconditions)
{
    const ContentKind kind = write.type.content;
    return retryOnConflict([&]() -> Result<Resource> {
        auto previous = TRY(m_reader.find(write.caller, kind, name, Right::View));
        const auto last = [&]() -> Result<void> {
            const auto deleted = TRY(m_reader.store(write.caller, kind).findDeleted(previous.id));
            if (!deleted || deleted->generation != previous.generation || deleted->revision != previous.revision)
                return resourceConflict();
            return write.isDryRun ? endOfDryRun() : Result<void>();
        };
        const auto done = checkResourcePreconditions(preconditions, kind, previous).and_then([&] {
            return m_kinds.remove(write.caller, kind, name, last);
        });
        if (!done && done.error() != endOfDryRun().value())
            return tl::unexpected(done.error());
        return previous;
    });
}

} // namespace mdash
