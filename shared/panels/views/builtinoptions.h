#pragma once

#include "frames/choices.h"

namespace mdash {

/// What the declarations in server/web/src/editor/panel/options say about one panel type. A path that starts with `custom.` is that of a
/// field option, and any other is under `options`.
struct DeclaredOptions
{
    std::vector<OptionChoice> choices;
    /// `known` has the values that need no notice, or is `<length>`.
    std::vector<OptionChoice> unsupported;
};

/// Empty for an unknown type.
[[nodiscard]] const DeclaredOptions &declaredOptionsOf(std::string_view panelType);

/// resources/data/colourschemes.json
[[nodiscard]] JsonValue heatmapSchemes();

} // namespace mdash
