#include "features/operations/live/livepush.h"

#include "api/framejson.h"
#include "base/try.h"
#include "features/operations/live/livehub.h"

namespace mdash {

Result<void> LivePush::publish(LiveHub &hub, std::string_view lines) const
{
    const auto frames = TRY(readLineMetrics(lines, form, hub.now()));
    std::vector<LiveChannel> channels;
    for (const Frame &frame : frames) {
        auto channel = TRY(LiveChannel::parse(orgId, "stream/" + streamId + "/" + frame.name));
        channels.push_back(std::move(channel));
    }
    for (std::size_t i = 0; i < channels.size(); ++i) {
        std::string text;
        JsonWriter json(text);
        writeFrame(json, frames[i]);
        hub.publish(channels[i], text);
    }
    return {};
}

} // namespace mdash
