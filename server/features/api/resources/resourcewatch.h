#pragma once

#include "features/api/resources/resourcereader.h"
#include "platform/work/bodystream.h"

#include <QHash>

#include <deque>

namespace mdash {

struct WatchRequest
{
    Principal caller;
    ResourceType type;
    ResourceQuery query;
    qint64 since = 0; // content number
    qint64 startedAt = 0; // the latest content number when the watch was requested
    bool sendsInitialEvents = false; // starts with an ADDED event for every object
    bool marksInitialEventsEnd = false; // sends a bookmark after those events
    bool sendsBookmarks = false;
    qint64 seconds = 0;
};

/// Writes the events of one watch, as fast as the client reads them. Used by one worker at a time.
class ResourceWatch
{
public:
    explicit ResourceWatch(WatchRequest requested) : request(std::move(requested)), m_position(request.since) {}

    /// Writes a batch of events, unless @p requireCaller fails. Returns true when the client is up to date.
    Result<bool> advance(ResourceReader &reader, const std::function<Result<void>()> &requireCaller);
    /// Writes a line without new information to keep the connection open. Call only when the client is up to date.
    void keepAlive();
    /// Writes the error as the last line.
    void failWith(const Error &error);

    const WatchRequest request;
    const std::shared_ptr<BodyStream> stream = std::make_shared<BodyStream>();

private:
    /// Adds a batch to m_waiting. Returns true if it is the last one.
    Result<bool> readEvents(ResourceReader &reader);
    Result<void> readInitialEvents(ResourceReader &reader);
    Result<void> readChanges(ResourceReader &reader, qint64 until);
    void consider(Resource change, Right permission);
    void writeLine(std::string_view type, const std::string &object);
    void writeBookmark(const ResourceLabels &annotations);

    struct Event
    {
        std::string_view type;
        Resource resource;
    };
    std::deque<Event> m_waiting; // not loaded yet
    std::optional<QString> m_cursor = QString(); // set while the existing objects are being listed
    QHash<QString, qint64> m_known; // objects that the client has, with the content number last sent
    qint64 m_position;
    bool m_hasMarked = false;
};

} // namespace mdash
