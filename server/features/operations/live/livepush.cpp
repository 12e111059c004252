#include "features/operations/live/livepush.h"

#include "api/framejson.h"
#include "base/commontexts.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/operations/live/livehub.h"

namespace mdash {

Result<void> LivePush::publish(LiveHub &hub, std::string_view lines) const
{
    const auto frames = TRY(readLineMetrics(lines, form, hub.now()));
    std::vector<LiveChannel> channels;
    for (const Frame &frame : frames) {
        // A channel has only a few characters, and different measurements must not share one.
        const QByteArray name = QByteArray::fromStdString(frame.name).toPercentEncoding("/=", "~").replace('%', '=');
        const auto channel = LiveChannel::parse(orgId, "stream/" + streamId + "/" + name.toStdString());
        if (!channel)
            return fail(ErrorCode::InvalidInput, withLabel(fromUtf8(streamId + '/' + frame.name).left(200), channel.error().detail));
        channels.push_back(*channel);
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
