#include "frames/transformations.h"

#include "base/try.h"
#include "frames/choices.h"
#include "frames/comparisonframes.h"
#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostSteps = 50;

struct Known
{
    std::string_view id;
    Transform transform;
};

Result<Frames> unchangedFrames(Frames frames, const TransformContext &)
{
    return frames;
}

Result<Frames> ensureColumns(Frames frames, const TransformContext &)
{
    return joinedOnTime(std::move(frames));
}

/// Old names stand beside the present ones.
constexpr std::array<Known, 41> known{{{"organize", organize},
                                       {"filterFieldsByName", filterFieldsByName},
                                       {"filterFields", filterFieldsByName},
                                       {"filterFrames", filterFrames},
                                       {"order", organize},
                                       {"rename", organize},
                                       {"noop", unchangedFrames},
                                       {"ensureColumns", ensureColumns},
                                       {"groupToNestedTable", groupToNestedTable},
                                       {"heatmap", heatmapCells},
                                       {"regression", regression},
                                       {"smoothing", smoothing},
                                       {"fieldLookup", fieldLookup},
                                       {"spatial", spatial},
                                       {"filterByRefId", filterByRefId},
                                       {"renameByRegex", renameByRegex},
                                       {"convertFieldType", convertFieldType},
                                       {"formatTime", formatTime},
                                       {"formatString", formatString},
                                       {"merge", merge},
                                       {"joinByField", joinByField},
                                       {"seriesToColumns", joinByField},
                                       {"concatenate", concatenate},
                                       {"joinByLabels", joinByLabels},
                                       {"sortBy", sortBy},
                                       {"limit", limitRows},
                                       {"filterByValue", filterByValue},
                                       {"groupBy", groupBy},
                                       {"reduce", reduceFrames},
                                       {"labelsToFields", labelsToFields},
                                       {"seriesToRows", seriesToRows},
                                       {"calculateField", calculateField},
                                       {"groupingToMatrix", groupingToMatrix},
                                       {"rowsToFields", rowsToFields},
                                       {"transpose", transpose},
                                       {"partitionByValues", partitionByValues},
                                       {"prepareTimeSeries", prepareTimeSeries},
                                       {"extractFields", extractFields},
                                       {"histogram", histogram},
                                       {"configFromData", configFromData},
                                       {"timeSeriesTable", timeSeriesTable}}};

const Known *find(std::string_view id)
{
    const auto found = std::ranges::find(known, id, &Known::id);
    return found == known.end() || id.empty() ? nullptr : &*found;
}

/// The editor offers the names that fields have now, Grafana's the remembered ones. A step may use either.
void forgetUnusedNames(Frames &frames, const JsonValue &options)
{
    const auto names = fieldDisplayNames(frames);
    std::string written;
    const auto isUsed = [&](const std::string &name) {
        if (written.empty())
            written = options.json();
        std::string quotedName;
        JsonWriter(quotedName).value(name);
        return written.find(quotedName) != std::string::npos;
    };
    for (std::size_t i = 0; i < frames.size(); ++i) {
        for (std::size_t k = 0; k < names[i].size(); ++k) {
            std::string &remembered = frames[i].fields[k].remembered.text;
            if (!remembered.empty() && remembered != names[i][k] && isUsed(names[i][k]) && !isUsed(remembered))
                remembered.clear();
        }
    }
}

/// Runs @p step on the frames that @p filter accepts. The others go where Grafana puts them: at the index of the first one that
/// was not the first frame.
Result<Frames> onFilteredFrames(const Frames &frames, const Known &step, const JsonValue &filter, const TransformContext &context)
{
    const std::string wanted = context.replaced(filter["options"]);
    if (wanted.empty())
        return step.transform(frames, context);
    const std::string_view id = filter["id"].string();
    if (const UserText problem = unknownChoiceText({{}, "filter.id", "byRefId|byName"}, id); !problem.isEmpty())
        return fail(ErrorCode::InvalidInput, problem);
    const auto refIds = RefIdMatcher::read(wanted);
    if (!refIds)
        return tl::unexpected(refIds.error());
    const FrameMatcher byName(filter);
    Frames chosen;
    Frames others;
    std::size_t place = 0;
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const bool matches = id == "byRefId" ? refIds->matches(frames[i].refId) : byName.matches(frames[i].name, {}, i);
        (matches ? chosen : others).push_back(frames[i]);
        place = matches || place > 0 ? place : i;
    }
    auto result = step.transform(std::move(chosen), context);
    if (result)
        result->insert(result->begin() + static_cast<std::ptrdiff_t>(std::min(place, result->size())), others.begin(), others.end());
    return result;
}

Result<Frames> checkedStep(const Frames &frames, const Known &step, const JsonValue &filter, const TransformContext &context)
{
    TRY(checkColumnLengths(frames));
    TRY(checkStepChoices(step.id, context));
    Frames result = TRY(onFilteredFrames(frames, step, filter, context));
    TRY(CellLimit(frames).add(cellsIn(result)));
    return result;
}

/// Runs one step; a failure is a notice and leaves the frames as they were.
Frames afterStep(Frames frames, const Known &step, const JsonValue &json, const Replace &replace,
                 const QTimeZone &zone, std::vector<Notice> &notices)
{
    const JsonValue options = json["options"];
    const TransformContext context{options, replace, zone, &notices};
    forgetUnusedNames(frames, options);
    auto result = checkedStep(frames, step, json["filter"], context);
    if (result)
        return *std::move(result);
    const UserText &reason = result.error().detail;
    notices.push_back(
        {"warning", userText("transformations.skipped", u"Transformation %1 was skipped: %2."_s, std::string(step.id), reason)});
    return frames;
}

} // namespace

Frames transformed(Frames frames, const std::vector<JsonValue> &steps, const Replace &replace,
                   const QTimeZone &zone, std::vector<Notice> &notices)
{
    // Each period is transformed by itself, or a total would add yesterday to today.
    if (Frames earlier = steps.empty() ? Frames() : takeComparisonFrames(frames); !earlier.empty()) {
        frames = transformed(std::move(frames), steps, replace, zone, notices);
        std::vector<Notice> more;
        std::ranges::move(asComparisonFrames(transformed(std::move(earlier), steps, replace, zone, more)), std::back_inserter(frames));
        std::ranges::copy_if(more, std::back_inserter(notices),
                             [&notices](const Notice &one) { return std::ranges::count(notices, one) == 0; });
        return frames;
    }
    std::size_t done = 0;
    for (const JsonValue &json : steps) {
        if (json["disabled"].boolean() || json["topic"].string() == "annotations")
            continue;
        if (done++ == mostSteps) {
            notices.push_back(
                {"warning", userText("transformations.tooMany", u"Only the first %1 transformations are applied."_s, mostSteps)});
            break;
        }
        const std::string_view id = json["id"].string();
        if (const Known *step = find(id))
            frames = afterStep(std::move(frames), *step, json, replace, zone, notices);
        else
            notices.push_back(
                {"warning", userText("transformations.unknown", u"Transformation %1 is unknown and was skipped."_s, std::string(id))});
    }
    return frames;
}

std::vector<std::string_view> knownTransformations()
{
    std::vector<std::string_view> ids;
    for (const Known &step : known) {
        if (!step.id.empty())
            ids.push_back(step.id);
    }
    return ids;
}

} // namespace mdash
