#pragma once

#include "api/codec/described.h"

namespace mdash {

/// A request to the renderer. The node sends one frame with this struct and one with the lines of the view. The renderer responds with a
/// frame that holds an ErrorCode number, or is empty on success, and then a frame with the error message or the file.
struct RenderRequest
{
    static constexpr int maxSideLength = 16'000, dashboardWidth = 1'400, fullHeight = -1;
    static constexpr double maxPixels = 64e6;

    bool isPdf = false, isPortrait = false;
    bool hasHeader = true;
    std::optional<std::int64_t> panelId; // unset: the whole dashboard
    int width = 800, height = 400; // before scaling
    double scale = 1;
    std::string theme = "dark";
    std::string zone; // used if the dashboard has no time zone
    std::string language = "en";
};

template<>
inline constexpr auto members<RenderRequest> =
    MemberList{member("pdf", &RenderRequest::isPdf),      member("portrait", &RenderRequest::isPortrait),
               member("head", &RenderRequest::hasHeader), member("panelId", &RenderRequest::panelId),
               member("width", &RenderRequest::width),    member("height", &RenderRequest::height),
               member("scale", &RenderRequest::scale),    member("theme", &RenderRequest::theme),
               member("zone", &RenderRequest::zone),      member("language", &RenderRequest::language)};

} // namespace mdash
