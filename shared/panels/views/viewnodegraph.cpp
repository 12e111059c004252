#include "base/asciitext.h"
#include "base/computation.h"
#include "frames/transformcontext.h"
#include "panels/fields/viewcolours.h"
#include "panels/views/datarows.h"
#include "panels/views/graphlayout.h"
#include "panels/views/viewbuilders.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxGraphNodes = 500;
constexpr std::size_t maxGraphEdges = 2'000;

/// Whether the field's own name or display name is @p role, ignoring case. A role that ends with `__` matches as a prefix.
bool hasGraphRole(const PanelField &field, std::string_view role)
{
    checkpoint();
    const auto fits = [&](const std::string &name) {
        return role.ends_with("__") ? lowered(name).starts_with(role) : lowered(name) == role;
    };
    return fits(field.name) || fits(field.field.name);
}

const PanelField *graphField(const PanelFrame &frame, std::string_view role)
{
    const auto found = std::ranges::find_if(frame.fields, [&](const PanelField &field) { return hasGraphRole(field, role); });
    return found == frame.fields.end() ? nullptr : &*found;
}

std::string graphFieldTitle(const PanelField &field)
{
    const std::size_t mark = field.name.find("__");
    return mark == std::string::npos ? field.name : field.name.substr(mark + 2);
}

/// The frame row of a node or an edge.
struct GraphRow
{
    const PanelFrame *frame;
    std::size_t row;

    [[nodiscard]] std::string word(std::string_view role) const
    {
        const PanelField *field = graphField(*frame, role);
        return field ? wordOf(field->field.values, row) : std::string();
    }
    [[nodiscard]] std::optional<double> number(std::string_view role) const
    {
        const PanelField *field = graphField(*frame, role);
        return field ? field->numberAt(row) : std::nullopt;
    }
};

/// Applies the units and colours of `options.nodes` or `options.edges` to @p frame.
PanelFrame withGraphOptions(PanelFrame frame, const JsonValue &options)
{
    for (PanelField &field : frame.fields) {
        for (const auto &[role, unit] : {std::pair("mainstat", "mainStatUnit"), std::pair("secondarystat", "secondaryStatUnit")}) {
            if (hasGraphRole(field, role) && !options[unit].string().empty())
                field.options.unit = options[unit].string();
        }
        for (const JsonValue &arc : options["arcs"].elements()) {
            if (!hasGraphRole(field, lowered(arc["field"].string())))
                continue;
            field.field.name.insert(0, "arc__");
            field.options.colour.id = "fixed";
            field.options.colour.fixed = colourNamed(arc["color"].string());
        }
    }
    return frame;
}

/// Returns the nodes that @p edges refer to. Each node has the summed statistics of its incoming edges.
PanelFrame nodesOfEdges(const PanelFrames &edges)
{
    std::vector<std::string> ids;
    std::unordered_map<std::string, std::size_t> rows;
    for (const PanelFrame &frame : edges) {
        for (GraphRow edge{&frame, 0}; edge.row < frame.rows(); ++edge.row) {
            for (const std::string &id : {edge.word("source"), edge.word("target")}) {
                if (rows.try_emplace(id, ids.size()).second)
                    ids.push_back(id);
            }
        }
    }
    PanelFrame nodes;
    nodes.fields.emplace_back().field = plainField("id", Column::strings(std::move(ids)));
    for (const std::string_view role : {"mainstat", "secondarystat"}) {
        const PanelField *model = nullptr;
        std::vector<Reduced> sums(rows.size());
        for (const PanelFrame &frame : edges) {
            const PanelField *field = graphField(frame, role);
            for (GraphRow edge{&frame, 0}; field && field->isNumber() && edge.row < frame.rows(); ++edge.row) {
                Reduced &sum = sums[rows[edge.word("target")]];
                sum = (std::holds_alternative<double>(sum) ? std::get<double>(sum) : 0) + field->numberAt(edge.row).value_or(0);
                model = field;
            }
        }
        if (model)
            nodes.fields.emplace_back(*model).field.values = mdash::columnOf(sums);
    }
    return nodes;
}

/// Add all nodes first and then the edges, which is the row order of the body's table.
class NodeGraphBuilder
{
public:
    explicit NodeGraphBuilder(const ViewContext &context) : m_rows(context) {}

    /// @p source is absent for a node that appears only in edges.
    void addNode(const std::string &id, const std::optional<GraphRow> &source)
    {
        if (id.empty() || !m_places.try_emplace(id, m_places.size()).second || m_places.size() > maxGraphNodes)
            return;
        view::GraphNode &node = m_body.nodes.emplace_back();
        node.title = source && !source->word("title").empty() ? source->word("title") : id;
        node.colour = seriesColour(0);
        m_rows.addRow();
        m_rows.setText("Name", node.title);
        m_isPlaced = m_isPlaced && source && source->number("fixedx") && source->number("fixedy");
        if (!source)
            return;
        node.x = source->number("fixedx").value_or(0);
        node.y = source->number("fixedy").value_or(0);
        node.radius = std::clamp(source->number("noderadius").value_or(node.radius), 5.0, 200.0);
        node.subtitle = source->word("subtitle");
        node.highlighted = source->word("highlighted") == "true";
        node.colour = colourOf(*source, node.colour);
        node.stats = describe(*source);
        addArcs(*source, node);
    }

    void addEdge(const GraphRow &source)
    {
        const auto from = m_places.find(source.word("source"));
        const auto to = m_places.find(source.word("target"));
        if (from == m_places.end() || to == m_places.end() || std::max(from->second, to->second) >= maxGraphNodes)
            return;
        m_rows.addRow();
        m_rows.setText("Name", m_body.nodes[from->second].title + " → " + m_body.nodes[to->second].title);
        const std::vector<std::string> stats = describe(source);
        m_body.edges.push_back({from->second, to->second, stats.empty() ? "" : stats.front(),
                                colourOf(source, source.word("highlighted") == "true" ? "red" : ""),
                                std::clamp(source.number("thickness").value_or(1), 1.0, 20.0), !source.word("strokedasharray").empty()});
    }

    [[nodiscard]] std::size_t nodeCount() const { return m_places.size(); }

    view::GraphBody take(bool inGrid)
    {
        if (!m_isPlaced)
            (inGrid || m_body.edges.empty() ? layOutInGrid : layOutInLayers)(m_body);
        m_body.data = m_rows.take();
        return std::move(m_body);
    }

private:
    view::Colour colourOf(const GraphRow &source, const view::Colour &defaultValue)
    {
        const PanelField *field = graphField(*source.frame, "color");
        if (!field || source.word("color").empty())
            return defaultValue;
        return field->isNumber() ? m_rows.show(*field, source.row).colour : colourNamed(source.word("color"));
    }

    /// Fills the last row of the table. Returns the main and the secondary statistic.
    std::vector<std::string> describe(const GraphRow &source)
    {
        std::vector<std::string> stats;
        for (const std::string_view role : {"subtitle", "mainstat", "secondarystat", "arc__", "detail__", "id"}) {
            for (const PanelField &field : source.frame->fields) {
                if (!hasGraphRole(field, role) || (role == "id" && field.options.links.empty()))
                    continue;
                m_rows.setValue(graphFieldTitle(field), *source.frame, field, source.row);
                if (role.ends_with("stat") && !field.field.values.isNull(source.row))
                    stats.push_back(m_rows.show(field, source.row).joined());
            }
        }
        return stats;
    }

    void addArcs(const GraphRow &source, view::GraphNode &node)
    {
        double sum = 0;
        for (const PanelField &field : source.frame->fields) {
            if (!hasGraphRole(field, "arc__"))
                continue;
            const view::LegendItem item{graphFieldTitle(field), m_rows.show(field, source.row).colour};
            if (std::ranges::count(m_body.key, item.name, &view::LegendItem::name) == 0)
                m_body.key.push_back(item);
            if (const double share = field.numberAt(source.row).value_or(0); share > 0) {
                node.arcs.push_back({share, item.colour});
                sum += share;
            }
        }
        for (view::GraphArc &arc : node.arcs)
            arc.ratio /= std::max(sum, 1.0);
    }

    DataRows m_rows;
    view::GraphBody m_body;
    std::unordered_map<std::string, std::size_t> m_places; // by id; includes nodes beyond the limit
    bool m_isPlaced = true;
};

} // namespace

void buildNodeGraph(const ViewInput &input, PanelView &view)
{
    const auto hasEdges = [](const PanelFrame &frame) { return graphField(frame, "source") && graphField(frame, "target"); };
    PanelFrames frames;
    for (const PanelFrame &frame : input.frames)
        frames.push_back(withGraphOptions(frame, input.options()[hasEdges(frame) ? "edges" : "nodes"]));
    if (std::ranges::all_of(frames, hasEdges))
        frames.push_back(nodesOfEdges(frames));
    NodeGraphBuilder graph(input.context);
    std::vector<GraphRow> edges;
    std::size_t edgeCount = 0;
    for (const PanelFrame &frame : frames) {
        const bool isOfEdges = hasEdges(frame);
        for (GraphRow one{&frame, 0}; one.row < frame.rows(); ++one.row) {
            if (!isOfEdges)
                graph.addNode(one.word("id"), one);
            else if (++edgeCount <= maxGraphEdges)
                edges.push_back(one);
        }
    }
    for (const GraphRow &edge : edges) {
        graph.addNode(edge.word("source"), std::nullopt);
        graph.addNode(edge.word("target"), std::nullopt);
    }
    for (const GraphRow &edge : edges)
        graph.addEdge(edge);
    if (graph.nodeCount() == 0)
        return showUnfitAsTable(
            input,
            userText("panels.nodeGraphFields", u"A node graph needs edges with the fields source and target, or nodes with the field id"_s),
            view);
    if (graph.nodeCount() > maxGraphNodes)
        view.notices.push_back(
            {"warning", userText("panels.nodesLimited", u"The first %1 of %2 nodes are shown."_s, maxGraphNodes, graph.nodeCount())});
    if (edgeCount > maxGraphEdges)
        view.notices.push_back(
            {"warning", userText("panels.edgesLimited", u"The first %1 of %2 edges are shown."_s, maxGraphEdges, edgeCount)});
    view.count = std::min(graph.nodeCount(), maxGraphNodes);
    view.body = graph.take(input.options()["layoutAlgorithm"].string() == "grid");
}

} // namespace mdash
