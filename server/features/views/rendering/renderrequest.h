#pragma once

#include "api/described.h"

namespace mdash {

/// What the node asks of the renderer: a frame with this, then one with the lines of the view. The renderer answers with a frame that
/// has an ErrorCode's number, or nothing if all went well, then one with the sentence or the file.
struct RenderOrder
{
    static constexpr int longestSide = 16'000, dashboardWidth = 1'400, wholeHeight = -1;
    static constexpr double mostPixels = 64e6;

    bool isPdf = false, isPortrait = false;
    bool hasHead = true;
    std::optional<std::int64_t> panelId; // none: the dashboard
    int width = 800, height = 400; // before scaling
    double scale = 1;
    std::string theme = "dark";
    std::string zone; // where the dashboard names none
    std::string language = "en";
};

template<>
inline constexpr auto members<RenderOrder> = std::tuple{member("pdf", &RenderOrder::isPdf),    member("portrait", &RenderOrder::isPortrait),
                                                        member("head", &RenderOrder::hasHead), member("panelId", &RenderOrder::panelId),
                                                        member("width", &RenderOrder::width),  member("height", &RenderOrder::height),
                                                        member("scale", &RenderOrder::scale),  member("theme", &RenderOrder::theme),
                                                        member("zone", &RenderOrder::zone),    member("language", &RenderOrder::language)};

} // namespace mdash
