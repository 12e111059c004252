#include "features/sourcereports/sourcereportsfeature.h"

#include "model/failurereason.h"
#include "platform/work/continuation.h"

namespace mdash {

void SourceReportsWorker::answer(const NodeQuestion &question, const TellAnswer &tell)
{
    const OrgId orgId{question.orgId};
    const std::string uid = question.subject.toStdString();
    const SourceLoads::Load load = loads.of(orgId, uid);
    whenFinished(
        queries.checkHealth(orgId, {{}, uid}), [tell, load, shows = question.showsFailureReasons](const Result<std::string> &health) {
            tell(healthAnswerOf(health.has_value(),
                                health ? QString::fromStdString(*health) : withFailureReason(health.error(), shows).detail, {}, load));
        });
}

} // namespace mdash
