#include "features/api/resources/resourcewatch.h"

#include "base/failpoint.h"
#include "base/try.h"
#include "features/api/resources/resourcejson.h"
#include "platform/http/resourcestatus.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<bool> ResourceWatch::advance(ResourceReader &reader, const std::function<Result<void>()> &requireCaller)
{
    const Result<bool> hasReadAll = m_waiting.empty() ? readEvents(reader) : false;
    // After the reading, so that a change that follows a revocation is never sent.
    TRY(requireCaller());
    const bool isAtEnd = TRY(hasReadAll);
    for (; !m_waiting.empty() && !stream->isFull(); m_waiting.pop_front()) {
        auto &[type, resource] = m_waiting.front();
        auto isLoaded = TRY(resource.id == 0 ? Result<bool>(true) : reader.store(request.caller, request.type.content).load(resource));
        if (isLoaded || resource.isDeleted()) // otherwise a later version follows
            writeLine(type, resourceJson(request.type, request.caller.orgId, resource));
    }
    return isAtEnd && m_waiting.empty();
}

Result<bool> ResourceWatch::readEvents(ResourceReader &reader)
{
    constexpr qint64 changesAtOnce = 500;
    TRY(failPoint(FailPoint::WatchReading));
    if (m_cursor)
        return readInitialEvents(reader).map([] { return false; });
    if (request.marksInitialEventsEnd && !std::exchange(m_hasMarked, true))
        writeBookmark({{u"k8s.io/initial-events-end"_s, u"true"_s}});
    const qint64 newest = TRY(reader.newestVersion(request.caller));
    TRY(requireUnexpired(m_position, newest));
    if (newest != m_position)
        TRY(readChanges(reader, std::min(newest, m_position + changesAtOnce)));
    return m_position == newest;
}

Result<void> ResourceWatch::readInitialEvents(ResourceReader &reader)
{
    constexpr std::size_t maxWaiting = 200;
    return reader.forEach(request.caller, request.query, std::exchange(m_cursor, std::nullopt).value_or(QString()),
                          [this](Resource &resource) {
                              m_known.insert(resource.name, request.sendsInitialEvents ? resource.seq : 0);
                              if (request.sendsInitialEvents)
                                  m_waiting.push_back({"ADDED", resource});
                              if (m_waiting.size() == maxWaiting)
                                  m_cursor = resource.name;
                              return Result<bool>(!m_cursor);
                          });
}

Result<void> ResourceWatch::readChanges(ResourceReader &reader, qint64 until)
{
    auto changes = TRY(reader.store(request.caller, request.type.content).changes(m_position, until));
    return reader.permissionsOn(request.caller, request.type.content, changes).map([&](const std::vector<Right> &permissions) {
        for (std::size_t i = 0; i < permissions.size(); ++i)
            consider(std::move(changes.at(i)), permissions[i]);
        m_position = until;
    });
}

void ResourceWatch::consider(Resource change, Right permission)
{
    if (m_known.value(change.name) >= change.seq)
        return;
    const bool isWanted = request.query.matches(request.caller.orgId, change);
    const bool mayBeKnown = m_known.contains(change.name) || (change.seq <= request.startedAt && isWanted);
    if (!change.isDeleted() && isWanted && permission >= Right::View) {
        const bool isFirst = change.source == Resource::Source::Version && change.generation == 1;
        m_known.insert(change.name, change.seq);
        m_waiting.push_back({isFirst || !mayBeKnown ? "ADDED" : "MODIFIED", std::move(change)});
    } else if (m_known.remove(change.name) || (change.isDeleted() && mayBeKnown)) {
        m_waiting.push_back({"DELETED", permission >= Right::View ? std::move(change) : Resource{.name = change.name, .seq = change.seq}});
    }
}

void ResourceWatch::writeLine(std::string_view type, const std::string &object)
{
    stream->write(jsonBody([&](JsonWriter &json) { json.beginObject().member("type", type).rawMember("object", object).endObject(); }) +
                  '\n');
}

void ResourceWatch::writeBookmark(const ResourceLabels &annotations)
{
    const std::string object = jsonBody([&](JsonWriter &json) {
        json.beginObject().member("kind", request.type.group().kind).member("apiVersion", request.type.apiVersion()).key("metadata");
        json.beginObject().member("resourceVersion", std::to_string(m_position)).rawMember("annotations", resourceLabelsJson(annotations));
        json.endObject().endObject();
    });
    writeLine("BOOKMARK", object);
}

void ResourceWatch::keepAlive()
{
    if (request.sendsBookmarks)
        writeBookmark({});
    else
        stream->write("\n");
}

void ResourceWatch::failWith(const Error &error)
{
    writeLine("ERROR", std::get<std::string>(toResponseAt("/apis", error, {}).body));
    stream->finish();
}

} // namespace mdash
