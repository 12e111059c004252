#pragma once

#include "panels/bodies/rows.h"

// Bodies that place shapes freely, and list them in a table.
namespace mdash::view {

/// Points of one look. The marks of all layers of a body, one after the other, are the rows of its `data`.
struct MarkLayer
{
    std::string name;
    Colour colour;
    std::string axis; // of y in an XY chart
    Numbers x; // on a map the longitude
    Numbers y;
    Numbers sizes; // diameters in pixels
    CheckedVector<Colour> colours; // empty: all have that of the layer
    CheckedVector<std::string> labels;
    std::string shape = "circle"; // circle, square, triangle, star, cross, x, heat, none
    double fill = 0.5; // 0…1
    double line = 0; // width of the line through the marks
    std::vector<double> dash;
    Hidden hidden;
    CheckedVector<std::string> legend; // one text a legend column
    std::vector<LegendItem> key; // what the colours mean
    friend bool operator==(const MarkLayer &, const MarkLayer &) = default;
};

struct XyBody
{
    std::vector<MarkLayer> layers;
    Axis x;
    CheckedVector<Axis> axes;
    Legend legend;
    TableBody data;
    friend bool operator==(const XyBody &, const XyBody &) = default;
};

/// Marks on the outline of resources/data/world, in the Mercator projection.
struct MapBody
{
    std::vector<MarkLayer> layers;
    double longitude = 0; // of the centre
    double latitude = 0;
    std::optional<double> zoom; // the world is 256 × 2^zoom pixels wide. Absent: the marks fill the panel
    bool showZoom = true;
    TableBody data;
    friend bool operator==(const MapBody &, const MapBody &) = default;
};

struct GraphArc
{
    double ratio = 0;
    Colour colour;
    friend bool operator==(const GraphArc &, const GraphArc &) = default;
};

struct GraphNode
{
    double x = 0; // pixels before any zoom
    double y = 0;
    double radius = 40;
    std::string title;
    std::string subtitle;
    std::vector<std::string> stats; // within the circle
    Colour colour;
    std::vector<GraphArc> arcs;
    bool highlighted = false;
    friend bool operator==(const GraphNode &, const GraphNode &) = default;
};

struct GraphEdge
{
    std::size_t source = 0; // places among the nodes
    std::size_t target = 0;
    std::string text;
    Colour colour;
    double width = 1;
    bool dashed = false;
    friend bool operator==(const GraphEdge &, const GraphEdge &) = default;
};

struct GraphBody
{
    CheckedVector<GraphNode> nodes;
    CheckedVector<GraphEdge> edges;
    std::vector<LegendItem> key; // what the arcs mean
    TableBody data; // a row a node, then a row an edge
    friend bool operator==(const GraphBody &, const GraphBody &) = default;
};

/// So many pixels plus a share of the panel's width or height.
struct CanvasLength
{
    double pixels = 0;
    double share = 0;
    friend bool operator==(const CanvasLength &, const CanvasLength &) = default;
};

struct CanvasPoint
{
    CanvasLength x;
    CanvasLength y;
    friend bool operator==(const CanvasPoint &, const CanvasPoint &) = default;
};

struct CanvasElement
{
    std::string shape = "rectangle"; // rectangle, ellipse, triangle, parallelogram, cloud, server
    CanvasPoint from; // upper left
    CanvasPoint to;
    double rotation = 0; // degrees
    Colour background = "transparent";
    Colour border = "transparent";
    double borderWidth = 0;
    double radius = 0;
    std::string text;
    Colour colour; // empty: what can be read on the background
    double size = 14;
    std::string align = "center"; // left, center, right
    std::string valign = "middle"; // top, middle, bottom
    friend bool operator==(const CanvasElement &, const CanvasElement &) = default;
};

struct CanvasConnection
{
    std::vector<CanvasPoint> points;
    Colour colour;
    double width = 2;
    bool dashed = false;
    std::string direction = "forward"; // forward, reverse, both, none
    friend bool operator==(const CanvasConnection &, const CanvasConnection &) = default;
};

struct CanvasBody
{
    std::vector<CanvasElement> elements; // from back to front
    std::vector<CanvasConnection> connections;
    Colour background = "transparent";
    TableBody data; // a row an element
    friend bool operator==(const CanvasBody &, const CanvasBody &) = default;
};

} // namespace mdash::view
