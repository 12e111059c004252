#pragma once

#include <QString>

#include <optional>

namespace mdash {

/// A panel as URLs name it: `2` or `panel-2`, and for a clone `panel-2-clone-1` or `web-2$panel-2`.
struct PanelReference
{
    [[nodiscard]] static std::optional<PanelReference> parse(const QString &text);

    qint64 id = 0;
    int cloneIndex = 0;
    std::optional<std::string> cloneValues; // see ViewRequest::cloneValues
};

} // namespace mdash
