#pragma once

#include "panels/layout.h"

#include <array>

namespace mdash {

/// The values of a repeat variable that are shown.
struct Clones
{
    explicit Clones(std::optional<std::vector<ScopeValue>> all = {});

    /// Without values, the panel is shown once.
    [[nodiscard]] std::size_t count() const { return std::max<std::size_t>(values.size(), 1); }
    /// Sets the value @p index and the grid columns of @p instance. Adds a notice if values are omitted.
    void create(PanelInstance &instance, std::size_t index) const;

    std::vector<ScopeValue> values;
    std::size_t total = 0;
};

/// Sorts from top to bottom, then from left to right.
void sortForReading(std::vector<const PanelModel *> &panels);

/// Builds a layout. Places panels one by one, each as far up as the panels above it allow.
class PlacedPanels
{
public:
    /// Returns the grid row of the panel. Panels beyond the limit of a page are omitted.
    int add(PanelInstance instance, std::optional<int> y = {});
    /// Stops accepting panels and adds a notice.
    void cut();
    [[nodiscard]] bool isFull() const { return m_isFull; }
    [[nodiscard]] Layout take() { return std::move(m_layout); }

private:
    /// Side-by-side clones share one line below all earlier panels, so that they read in order. Returns 0 for other panels.
    [[nodiscard]] int topOfRepeatLine(const PanelInstance &instance) const;

    std::array<int, gridColumns> m_used{};
    Layout m_layout;
    bool m_isFull = false;
};

} // namespace mdash
