#include "panels/views/graphlayout.h"

#include <algorithm>
#include <cmath>

namespace mdash {
namespace {

using NodeLists = std::vector<std::vector<std::size_t>>;

/// The distance between the centres of adjacent nodes, with room for two lines of text below each.
double nodePitch(const view::GraphBody &graph)
{
    double radius = 0;
    for (const view::GraphNode &node : graph.nodes)
        radius = std::max(radius, node.radius);
    return 2 * radius + 60;
}

/// Puts each node one layer after the last of its sources. A cycle is broken at the node with the fewest unplaced sources, preferably one
/// that was already reached.
NodeLists graphLayers(const NodeLists &sources, const NodeLists &targets)
{
    std::vector<std::size_t> open, waiting, depth(sources.size());
    for (std::size_t node = 0; node < sources.size(); ++node) {
        open.push_back(node);
        waiting.push_back(sources[node].size());
    }
    NodeLists layers;
    while (!open.empty()) {
        const std::size_t next = std::ranges::min(
            open, {}, [&](std::size_t node) { return std::tuple(waiting[node] > 0, depth[node] == 0, waiting[node], depth[node]); });
        std::erase(open, next);
        layers.resize(std::max(layers.size(), depth[next] + 1));
        layers[depth[next]].push_back(next);
        for (const std::size_t target : targets[next]) {
            --waiting[target];
            depth[target] = std::max(depth[target], depth[next] + 1);
        }
    }
    return layers;
}

/// Splits a long layer into several, because one tall column is unreadable when scaled to fit a panel.
NodeLists foldedLayers(const NodeLists &layers, std::size_t nodes)
{
    const std::size_t tallest = std::max<std::size_t>(8, static_cast<std::size_t>(std::sqrt(static_cast<double>(nodes))));
    NodeLists folded;
    for (const std::vector<std::size_t> &layer : layers) {
        for (std::size_t i = 0; i < layer.size(); ++i)
            (i % tallest == 0 ? folded.emplace_back() : folded.back()).push_back(layer[i]);
    }
    return folded;
}

} // namespace

void layOutInLayers(view::GraphBody &graph)
{
    NodeLists sources(graph.nodes.size()), targets(graph.nodes.size());
    for (const view::GraphEdge &edge : graph.edges) {
        if (edge.source != edge.target) {
            sources[edge.target].push_back(edge.source);
            targets[edge.source].push_back(edge.target);
        }
    }
    NodeLists layers = foldedLayers(graphLayers(sources, targets), graph.nodes.size());
    const double pitch = nodePitch(graph);
    // Sort by the mean height of the neighbours, alternating between the sides, to reduce edge crossings.
    for (const NodeLists *neighbours : {&sources, &targets, &sources}) {
        double x = 0;
        for (std::vector<std::size_t> &layer : layers) {
            std::ranges::stable_sort(layer, {}, [&](std::size_t node) {
                double sum = 0;
                for (const std::size_t other : (*neighbours)[node])
                    sum += graph.nodes[other].y;
                return (*neighbours)[node].empty() ? graph.nodes[node].y : sum / static_cast<double>((*neighbours)[node].size());
            });
            double y = -pitch * static_cast<double>(layer.size() + 1) / 2;
            for (const std::size_t node : layer) {
                graph.nodes[node].x = x;
                graph.nodes[node].y = y += pitch;
            }
            x += 1.5 * pitch;
        }
    }
}

void layOutInGrid(view::GraphBody &graph)
{
    const double pitch = nodePitch(graph);
    const double columns = std::ceil(std::sqrt(2 * static_cast<double>(graph.nodes.size())));
    for (std::size_t i = 0; i < graph.nodes.size(); ++i) {
        graph.nodes[i].x = std::fmod(static_cast<double>(i), columns) * pitch;
        graph.nodes[i].y = std::floor(static_cast<double>(i) / columns) * pitch;
    }
}

} // namespace mdash
