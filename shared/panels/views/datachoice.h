#pragma once

namespace mdash {

/// Which data of a panel is wanted in place of its drawing.
struct DataChoice
{
    enum class Stage { Response, Query, Transformed };

    Stage stage = Stage::Transformed;
    bool isFormatted = false;
    bool isRestricted = true; // for a caller who may not query: nothing that the drawing withholds
};

} // namespace mdash
