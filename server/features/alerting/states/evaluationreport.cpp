#include "features/alerting/states/evaluationreport.h"

#include "api/codec/describedjson.h"

namespace mdash {

EvaluationReport EvaluationReport::read(std::string_view detail)
{
    const auto document = JsonDocument::parse(detail);
    return document ? readBody<EvaluationReport>(document->root()["evaluation"]).value_or(EvaluationReport()) : EvaluationReport();
}

} // namespace mdash
