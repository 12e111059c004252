#pragma once

#include <optional>
#include <string>

namespace mdash {

/// Tempo's Trace, or with @p isWrapped its TraceByIDResponse, in the JSON form of OTLP. Nothing if @p bytes are not such a message.
[[nodiscard]] std::optional<std::string> traceProtobufAsJson(std::string_view bytes, bool isWrapped);

} // namespace mdash
