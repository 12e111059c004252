#include "features/sourcereports/sourcereportsfeature.h"

#include "platform/work/continuation.h"

namespace mdash {

void SourceReportsWorker::answer(const NodeQuestion &question, const TellAnswer &tell)
{
    whenFinished(queries.checkHealth(OrgId{question.orgId}, {{}, question.subject.toStdString()}),
                 [tell](const Result<std::string> &health) {
                     tell(healthAnswerOf(health.has_value(), health ? QString::fromStdString(*health) : health.error().detail));
                 });
}

} // namespace mdash
