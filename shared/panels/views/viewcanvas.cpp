#include "panels/fields/fieldoptionsread.h"
#include "panels/fields/viewcolours.h"
#include "panels/fields/viewmacros.h"
#include "panels/views/markstyle.h"
#include "panels/views/viewbuilders.h"

#include <algorithm>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxCanvasParts = 2'000; // applies to elements and to connections

double canvasNumber(const JsonValue &json, double defaultValue = 0)
{
    return std::clamp(json.number(defaultValue), -1e5, 1e5);
}

/// An extent in one direction.
struct CanvasSpan
{
    view::CanvasLength from{0, 0};
    view::CanvasLength to{0, 1};

    [[nodiscard]] view::CanvasLength at(double ratio, double pixels = 0) const
    {
        return {std::clamp(std::lerp(from.pixels, to.pixels, ratio) + pixels, -1e6, 1e6),
                std::clamp(std::lerp(from.share, to.share, ratio), -1e3, 1e3)};
    }

    /// Returns the span of an element inside this span, from its distances to both ends, its length and its constraint.
    [[nodiscard]] CanvasSpan inner(std::string_view constraint, double before, double behind, double length) const
    {
        if (constraint == "right" || constraint == "bottom")
            return {at(1, -behind - length), at(1, -behind)};
        if (constraint == "leftright" || constraint == "topbottom")
            return {at(0, before), at(1, -behind)};
        if (constraint == "center")
            return {at(0.5, -before - length / 2), at(0.5, -before + length / 2)};
        if (constraint == "scale")
            return {at(before / 100), at(1 - behind / 100)};
        return {at(0, before), at(0, before + length)};
    }
};

struct CanvasBox
{
    CanvasSpan x, y;

    /// Connection ends are relative to the centre, from -1 to 1, with y pointing up.
    [[nodiscard]] view::CanvasPoint anchor(const JsonValue &json) const
    {
        return {x.at((1 + canvasNumber(json["x"])) / 2), y.at((1 - canvasNumber(json["y"])) / 2)};
    }
};

class CanvasBuilder
{
public:
    explicit CanvasBuilder(const ViewInput &input) : m_input(input), m_rows(input.context) {}

    void build(const JsonValue &root, PanelView &view)
    {
        m_body.background = colourOf(root["background"]["color"], "transparent");
        warnAboutImage(root);
        addElements(root, {});
        if (m_body.elements.empty())
            return showUnfitAsTable(m_input, userText("panels.canvasEmpty", u"The canvas has no elements"_s), view);
        for (std::size_t i = 0; i < std::min(m_connections.size(), maxCanvasParts); ++i)
            addConnection(m_connections[i].first, m_connections[i].second);
        if (m_count > maxCanvasParts)
            view.notices.push_back(
                {"warning", userText("panels.elementsLimited", u"The first %1 of %2 elements are shown."_s, maxCanvasParts, m_count)});
        if (m_connections.size() > maxCanvasParts)
            view.notices.push_back({"warning", userText("panels.connectionsLimited", u"The first %1 of %2 connections are shown."_s,
                                                        maxCanvasParts, m_connections.size())});
        if (m_isSimplified)
            view.notices.push_back(
                {"info", userText("panels.canvasSimplified",
                                  u"Icons and figures are drawn as plain shapes, images are not loaded, and buttons are inactive."_s)});
        m_body.data = m_rows.take();
        for (std::size_t i = 0; i < m_links.size(); ++i)
            m_body.data.rows[i].at(0).links = std::move(m_links[i]);
        view.count = m_body.elements.size();
        view.body = std::move(m_body);
    }

private:
    /// Returns the last value of the field that a dimension names.
    std::optional<RowMacros> sourceOf(const JsonValue &dimension) const
    {
        const std::string name = m_input.context.replaced(dimension["field"].string());
        if (name.empty() || dimension["mode"].string() == "fixed")
            return std::nullopt;
        for (const PanelFrame &frame : m_input.frames) {
            const PanelField *field = frame.named(name);
            if (!field || frame.rows() == 0)
                continue;
            std::size_t row = frame.rows() - 1;
            while (row > 0 && field->field.values.isNull(row))
                --row;
            return RowMacros{frame, *field, row, std::nullopt};
        }
        return std::nullopt;
    }

    view::Colour colourOf(const JsonValue &dimension, const view::Colour &defaultValue)
    {
        if (const auto source = sourceOf(dimension))
            return m_rows.show(source->field, *source->row).colour;
        return dimension["fixed"].string().empty() ? defaultValue : colourNamed(dimension["fixed"].string());
    }

    const PanelField &ranged(const PanelField &field)
    {
        const auto known = m_ranged.find(&field);
        return known != m_ranged.end() ? known->second : m_ranged.emplace(&field, withOwnRange(field)).first->second;
    }

    void warnAboutImage(const JsonValue &json)
    {
        m_isSimplified = m_isSimplified || !json["background"]["image"]["fixed"].string().empty();
    }

    void addElements(const JsonValue &parent, const CanvasBox &around)
    {
        for (const JsonValue &json : parent["elements"].elements()) {
            if (++m_count > maxCanvasParts)
                continue;
            const auto placed = [&](std::string_view name, double defaultValue = 0) {
                return canvasNumber(json["placement"][name], defaultValue);
            };
            const CanvasBox box{
                around.x.inner(json["constraint"]["horizontal"].string(), placed("left"), placed("right"), placed("width", 100)),
                around.y.inner(json["constraint"]["vertical"].string(), placed("top"), placed("bottom"), placed("height", 100))};
            view::CanvasElement element = styleOf(json);
            element.from = {box.x.from, box.y.from};
            element.to = {box.x.to, box.y.to};
            element.rotation = placed("rotation");
            element.text = describe(json);
            m_body.elements.push_back(std::move(element));
            m_boxes.emplace(json["name"].string(), box);
            for (const JsonValue &connection : json["connections"].elements())
                m_connections.emplace_back(connection, box);
            addElements(json, box);
        }
    }

    view::CanvasElement styleOf(const JsonValue &json)
    {
        const JsonValue config = json["config"];
        const std::string_view type = json["type"].string();
        view::CanvasElement element;
        element.shape = oneOf(type, {"rectangle", "ellipse", "triangle", "parallelogram", "cloud", "server"}, "");
        const bool isFigure =
            element.shape.empty() && oneOf(type, {"text", "text-box", "metric-value", "frame", "group", "button"}, "").empty();
        if (element.shape.empty())
            element.shape = isFigure ? "ellipse" : "rectangle";
        m_isSimplified = m_isSimplified || isFigure || type == "button";
        warnAboutImage(json);
        element.background = colourOf(json["background"]["color"], "transparent");
        for (const std::string_view own : {"backgroundColor", "fill", "statusColor"})
            element.background = colourOf(config[own], element.background);
        element.border = colourOf(json["border"]["color"], "text");
        element.borderWidth = std::clamp(json["border"]["width"].number(), 0.0, 100.0);
        if (element.borderWidth == 0 && (isFigure || type == "server" || type == "button")) {
            element.border = "text";
            element.borderWidth = 1;
        }
        element.radius = std::max(canvasNumber(json["border"]["radius"]), 0.0);
        element.colour = colourOf(config["color"], "");
        element.size = std::clamp(config["size"].number(element.size), 1.0, 500.0);
        element.align = oneOf(config["align"].string(), {"left", "right"}, "center");
        element.valign = oneOf(config["valign"].string(), {"top", "bottom"}, "middle");
        return element;
    }

    /// Adds a table row with the value that the element shows as text or colour. Returns the element's text.
    std::string describe(const JsonValue &json)
    {
        const JsonValue config = json["config"];
        const auto source = sourceOf(config["text"]);
        std::string text =
            source ? m_rows.show(source->field, *source->row).joined() : m_input.context.replaced(config["text"]["fixed"].string());
        if (text.empty() && !config["text"]["field"].string().empty() && config["text"]["mode"].string() != "fixed")
            text = m_input.panel.fieldConfig["defaults"]["noValue"].string("No data");
        m_rows.addRow();
        m_rows.setText("Name", std::string(json["name"].string(json["type"].string())));
        m_rows.setText("Value", text);
        for (const JsonValue &dimension : {json["background"]["color"], config["statusColor"], config["fill"], config["text"]}) {
            if (const auto shown = sourceOf(dimension))
                m_rows.setValue("Value", shown->frame, shown->field, *shown->row);
        }
        const PanelFrame noFrame;
        PanelField linked = source ? source->field : PanelField();
        setFieldOption(linked.options, "links", json["links"]);
        m_links.push_back(
            linksFor({source ? source->frame : noFrame, linked, source ? source->row : std::nullopt, std::nullopt}, m_input.context));
        return text;
    }

    void addConnection(const JsonValue &json, const CanvasBox &source)
    {
        const std::string_view name = json["targetName"].string();
        const auto target = m_boxes.find(name);
        if (!name.empty() && target == m_boxes.end())
            return;
        const view::CanvasPoint from = source.anchor(json["source"]);
        const view::CanvasPoint to = (name.empty() ? CanvasBox() : target->second).anchor(json["target"]);
        view::CanvasConnection &connection = m_body.connections.emplace_back();
        connection.points.push_back(from);
        for (const JsonValue &vertex : json["vertices"].elements())
            connection.points.push_back(
                {CanvasSpan{from.x, to.x}.at(canvasNumber(vertex["x"])), CanvasSpan{from.y, to.y}.at(canvasNumber(vertex["y"]))});
        connection.points.push_back(to);
        connection.colour = colourOf(json["color"], "text");
        const JsonValue size = json["size"];
        const auto sized = sourceOf(size);
        const double width = sized
                                 ? std::lerp(size["min"].number(1), size["max"].number(10), sizeRatioAt(ranged(sized->field), *sized->row))
                                 : size["fixed"].number(2);
        connection.width = std::fmin(std::fmax(width, 1), 50);
        connection.dashed = json["lineStyle"]["style"].string(json["lineStyle"].string("solid")) != "solid";
        connection.direction = oneOf(json["direction"].string(json["direction"]["fixed"].string()), {"reverse", "both", "none"}, "forward");
    }

    const ViewInput &m_input;
    DataRows m_rows;
    view::CanvasBody m_body;
    std::vector<view::Links> m_links; // one entry per element
    std::map<std::string_view, CanvasBox> m_boxes;
    std::vector<std::pair<JsonValue, CanvasBox>> m_connections; // each with its source box
    std::map<const PanelField *, PanelField> m_ranged;
    std::size_t m_count = 0;
    bool m_isSimplified = false;
};

} // namespace

void buildCanvas(const ViewInput &input, PanelView &view)
{
    CanvasBuilder(input).build(input.options()["root"], view);
}

} // namespace mdash
