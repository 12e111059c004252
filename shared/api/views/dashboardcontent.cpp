#include "api/views/dashboardcontent.h"

#include "api/codec/describedjson.h"

namespace mdash {
namespace {

template<class Line>
Line readAsFarAsKnown(const JsonValue &json)
{
    Line line;
    DescribedReader(DescribedReader::Nul::Kept).read(json, {}, line);
    return line;
}

} // namespace

const PanelView *DashboardContent::viewOf(const view::Placed &place) const
{
    const auto found = views.find({place.id, place.repeatIndex});
    return found == views.end() ? nullptr : &found->second;
}

Result<DashboardContent> readDashboardContent(const QByteArray &lines)
{
    DashboardContent content;
    view::AnnotationsLine annotations;
    for (const QByteArray &line : lines.split('\n')) {
        if (line.isEmpty())
            continue;
        const auto document = JsonDocument::parse(std::string_view(line.constData(), static_cast<std::size_t>(line.size())));
        if (!document)
            return fail(ErrorCode::BadGateway, document.error().detail);
        const JsonValue root = document->root();
        const std::string_view kind = root["kind"].string();
        if (kind == "dashboard") {
            content.dashboard = readAsFarAsKnown<view::DashboardLine>(root);
        } else if (kind == "variable") {
            content.variables[std::string(root["name"].string())] = readAsFarAsKnown<view::VariableLine>(root);
        } else if (kind == "annotations") {
            annotations = readAsFarAsKnown<view::AnnotationsLine>(root);
        } else if (kind == "panel") {
            if (auto panel = readAsFarAsKnown<view::PanelLine>(root); panel.view)
                content.views[{panel.id, panel.repeatIndex}] = *std::move(panel.view);
        } else if (kind == "error") {
            content.problem = readUserText(root, "message");
        }
    }
    content.annotations = std::move(annotations.items);
    std::ranges::move(annotations.notices, std::back_inserter(content.dashboard.notices));
    return content;
}

} // namespace mdash
