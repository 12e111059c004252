#include "drawing/stacking.h"

#include <array>
#include <cmath>

namespace mdash::drawing {

std::vector<Layer> stacked(const std::vector<view::Series> &series, std::size_t count)
{
    // by axis and group: the stacks above and below 0
    std::map<std::pair<std::string, std::string>, std::vector<std::array<double, 2>>> piles;
    std::vector<Layer> layers;
    for (const view::Series &each : series) {
        auto &[top, base] = layers.emplace_back(Layer{each.hidden.viz ? view::Numbers() : each.values, {}});
        top.resize(count, NAN);
        if (each.negate)
            std::ranges::transform(top, top.begin(), std::negate());
        if (!each.stack)
            continue;
        auto &pile = piles.try_emplace({each.axis, each.stack->group}, count).first->second;
        for (std::size_t i = 0; i < count; ++i) {
            double &height = pile[i][std::signbit(top[i])];
            base.push_back(height);
            if (std::isfinite(top[i]))
                top[i] = height += top[i];
        }
    }
    for (std::size_t n = 0; n < series.size(); ++n) {
        if (!series[n].stack || series[n].stack->mode != "percent")
            continue;
        const auto &pile = piles.at({series[n].axis, series[n].stack->group});
        for (std::size_t i = 0; i < count; ++i) {
            const double total = std::max(std::abs(pile[i][std::signbit(layers[n].top[i])]), std::numeric_limits<double>::min());
            layers[n].top[i] /= total;
            layers[n].base[i] /= total;
        }
    }
    return layers;
}

} // namespace mdash::drawing
