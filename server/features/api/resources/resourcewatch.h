#pragma once

#include "features/resources/resourcereader.h"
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
    qint64 begunAt = 0; // the newest one when it was asked for
    bool sendsPresent = false; // begins with everything as ADDED
    bool marksPresent = false; // and a bookmark after that
    bool sendsBookmarks = false;
    qint64 seconds = 0;
};

/// Writes the lines of one watch, as fast as the client reads. Used by one worker at a time.
class ResourceWatch
{
public:
    explicit ResourceWatch(WatchRequest asked) : request(std::move(asked)), m_position(request.since) {}

    /// Writes some; true when all that has happened is told.
    Result<bool> advance(ResourceReader &reader);
    /// Something that keeps the connection and tells nothing new. Only when all is told.
    void keepAlive();
    /// The last line.
    void failWith(const Error &error);

    const WatchRequest request;
    const std::shared_ptr<BodyStream> stream = std::make_shared<BodyStream>();

private:
    Result<void> readPresent(ResourceReader &reader);
    Result<void> readChanges(ResourceReader &reader, qint64 until);
    void consider(Resource change, Right right);
    void writeLine(std::string_view type, const std::string &object);
    void writeBookmark(const ResourceLabels &annotations);

    struct Event
    {
        std::string_view type;
        Resource resource;
    };
    std::deque<Event> m_waiting; // not loaded yet
    std::optional<QString> m_cursor = QString(); // while the present objects are read
    QHash<QString, qint64> m_known; // what the client has, with the content number that this watch told
    qint64 m_position;
    bool m_hasMarked = false;
};

} // namespace mdash
