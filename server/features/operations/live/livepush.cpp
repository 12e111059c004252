#include "features/live/livepush.h"

#include "api/framejson.h"
#include "features/live/livehub.h"

namespace mdash {

Result<void> LivePush::publish(LiveHub &hub, std::string_view lines) const
{
    const auto frames = readLineMetrics(lines, form, hub.now());
    if (!frames)
        return tl::unexpected(frames.error());
    std::vector<LiveChannel> channels;
    for (const Frame &frame : *frames) {
        auto channel = LiveChannel::parse(orgId, "stream/" + streamId + "/" + frame.name);
        if (!channel)
            return tl::unexpected(channel.error());
        channels.push_back(*std::move(channel));
    }
    for (std::size_t i = 0; i < channels.size(); ++i) {
        std::string text;
        JsonWriter json(text);
        writeFrame(json, (*frames)[i]);
        hub.publish(channels[i], text);
    }
    return {};
}

} // namespace mdash
