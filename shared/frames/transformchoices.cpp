#include "frames/choices.h"
#include "frames/transformcontext.h"

#include <array>

namespace mdash {
namespace {

constexpr std::string_view specialValues = "empty|null|zero|true|false";
constexpr std::string_view runningReducers = "sum|mean|variance|stdDev";

/// Options of a mode that is not in use are checked too: Grafana's editor stores only valid ones.
constexpr auto stepChoices = std::to_array<OptionChoice>({
    {"calculateField", "mode", "reduceRow|binary|unary|index|cumulativeFunctions|windowFunctions"},
    {"calculateField", "binary.operator", "+|-|*|/|%|**|^"},
    {"calculateField", "unary.operator", "abs|exp|ln|round|floor|ceil|percent"},
    {"calculateField", "reduce.reducer", {}},
    {"calculateField", "cumulative.reducer", runningReducers},
    {"calculateField", "window.reducer", runningReducers},
    {"calculateField", "window.windowAlignment", "trailing|centered"},
    {"calculateField", "window.windowSizeMode", "percentage|fixed"},
    {"concatenate", "frameNameMode", "field|label|drop"},
    {"configFromData|rowsToFields", "mappings.*.handlerKey",
     "field.name|field.value|field.label|__ignore|min|max|unit|decimals|displayName|color|threshold1|mappings.value|mappings.text|"
     "mappings.color"},
    {"configFromData", "mappings.*.reducerId", {}},
    {"convertFieldType", "conversions.*.destinationType", "number|string|time|boolean|enum|other"},
    {"extractFields", "format", "auto|json|kvp|regexp|delimiter"},
    {"filterByValue", "type", "include|exclude"},
    {"filterByValue", "match", "any|all"},
    {"filterByValue", "filters.*.config.id",
     "greater|greaterOrEqual|lower|lowerOrEqual|equal|notEqual|between|range|isNull|isNotNull|substring|notSubstring|regex"},
    {"filterFrames", "*.id", "byRefId|byName|byIndex"},
    {"formatString", "outputFormat",
     "Upper Case|Lower Case|Sentence Case|Title Case|Pascal Case|Camel Case|Snake Case|Kebab Case|Trim|Substring"},
    {"groupBy|groupToNestedTable", "fields.*.operation", "groupby|aggregate"},
    {"groupBy|groupToNestedTable", "fields.*.aggregations.*", {}},
    {"groupToNestedTable", "rules.*.operation", "groupby|aggregate"},
    {"groupToNestedTable", "rules.*.aggregations.*", {}},
    {"groupingToMatrix|transpose", "emptyValue", specialValues},
    {"heatmap", "*.mode", "size|count"},
    {"heatmap", "yBuckets.scale.type", "linear|log"},
    {"joinByField|seriesToColumns", "mode", "outer|outerTabular|inner"},
    {"labelsToFields", "mode", "columns|rows"},
    {"organize|order", "orderByMode", "manual|auto"},
    {"organize|order", "orderBy.*.type", "name|label"},
    {"prepareTimeSeries", "format", "wide|multi|many|long"},
    {"reduce", "mode", "seriesToRows|reduceFields"},
    {"reduce", "reducers.*", {}},
    {"regression", "modelType", "linear|polynomial"},
    {"timeSeriesTable", "*.stat", {}},
});

} // namespace

std::span<const OptionChoice> transformationChoices()
{
    return stepChoices;
}

Result<void> checkStepChoices(std::string_view id, const TransformContext &context)
{
    for (const OptionChoice &choice : stepChoices) {
        if (!isListedIn(id, choice.owners))
            continue;
        for (const JsonValue &value : valuesAtPath(context.options, choice.path)) {
            const UserText problem = unknownChoiceText(choice, value.isString() ? context.replaced(value) : value.json());
            if (!problem.isEmpty())
                return fail(ErrorCode::InvalidInput, problem);
        }
    }
    return {};
}

} // namespace mdash
